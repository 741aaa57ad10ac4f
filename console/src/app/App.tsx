import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { App as AntApp, ConfigProvider } from 'antd';
import { useEffect, useMemo } from 'react';
import { HashRouter } from 'react-router';
import { ApiError, SilenceError } from '../api/http';
import { catalogueOf, LanguageContext, translator, type Language } from '../i18n';
import { AppearanceContext } from './appearance';
import { Gate } from './Gate';
import { pollInterval } from './live';
import { preferredAppearance, preferredLanguage, usePreference, type Appearance } from './preferences';
import { themeOf } from './theme';

const queries = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: 5_000,
      // A browser that believes itself offline would let requests wait without an end.
      networkMode: 'always',
      refetchOnWindowFocus: true,
      refetchInterval: pollInterval,
      // A refusal stays one; what did not arrive may the next time.
      retry: (failures, error) =>
        failures < 2 && error instanceof ApiError && error.isUnreachable && !(error instanceof SilenceError),
      retryDelay: 400,
    },
  },
});

export function App() {
  const [preferred, setLanguage] = usePreference<Language>('language', preferredLanguage());
  const { language, locale, antd } = catalogueOf(preferred);
  const [appearance, setAppearance] = usePreference<Appearance>('theme', preferredAppearance());
  const translation = useMemo(() => ({ language, t: translator(language) }), [language]);
  const theme = useMemo(() => themeOf(appearance), [appearance]);
  const look = useMemo(() => ({ appearance, setAppearance, setLanguage }), [appearance, setAppearance, setLanguage]);

  useEffect(() => {
    document.documentElement.lang = locale.replace('_', '-');
    document.documentElement.dataset['theme'] = appearance;
  }, [locale, appearance]);

  return (
    <ConfigProvider locale={antd} theme={theme} componentSize="middle" button={{ autoInsertSpace: false }}>
      <LanguageContext value={translation}>
        {/* Confirmations are rendered by AntApp, and may run queries. */}
        <QueryClientProvider client={queries}>
          <AntApp className="app" message={{ maxCount: 3 }}>
            <AppearanceContext value={look}>
              <HashRouter>
                <Gate />
              </HashRouter>
            </AppearanceContext>
          </AntApp>
        </QueryClientProvider>
      </LanguageContext>
    </ConfigProvider>
  );
}
