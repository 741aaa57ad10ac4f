import { createRoot } from 'react-dom/client';
import { App } from './app/App';
import { signStyles } from './app/nonce';
import { continueSignOn } from './app/signOn';

signStyles();
const root = document.getElementById('root');
void continueSignOn().finally(() => root && createRoot(root).render(<App />));
