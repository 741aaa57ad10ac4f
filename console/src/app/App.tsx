import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { App as AntApp, ConfigProvider } from 'antd';
import enUS from 'antd/locale/en_US';
import zhCN from 'antd/locale/zh_CN';
import { useEffect, useMemo } from 'react';
import { HashRouter } from 'react-router';
import { ApiError, SilenceError } from '../api/http';
import { LanguageContext, translator, type Language } from '../i18n';
import { AppearanceContext } from './appearance';
import { Gate } from './Gate';
import {
  preferredAppearance,
  preferredLanguage,
  usePreference,
  type Appearance,
} from './preferences';
import { themeOf } from './theme';

const queries = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: 5_000,
      // A browser that believes itself offline would let requests wait without an end.
      networkMode: 'always',
      refetchOnWindowFocus: true,
      // A refusal stays one; what did not arrive may the next time.
      retry: (failures, error) =>
        failures < 2 &&
        error instanceof ApiError &&
        error.isUnreachable &&
        !(error instanceof SilenceError),
      retryDelay: 400,
    },
  },
});

export function App() {
  const [language, setLanguage] = usePreference<Language>('language', preferredLanguage());
  const [appearance, setAppearance] = usePreference<Appearance>('theme', preferredAppearance());
  const translation = useMemo(() => ({ language, t: translator(language) }), [language]);
  const theme = useMemo(() => themeOf(appearance), [appearance]);
  const look = useMemo(
    () => ({ appearance, setAppearance, setLanguage }),
    [appearance, setAppearance, setLanguage],
  );

  useEffect(() => {
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
    document.documentElement.dataset['theme'] = appearance;
  }, [language, appearance]);

  return (
    <ConfigProvider
      locale={language === 'zh' ? zhCN : enUS}
      theme={theme}
      componentSize="middle"
      button={{ autoInsertSpace: false }}
    >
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
