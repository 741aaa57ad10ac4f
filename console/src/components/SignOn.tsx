import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Divider } from 'antd';
import { useEffect, useState } from 'react';
import { readSignOn, redirectAddress } from '../api/signOn';
import { forgetProblemAtStart, goToProvider, problemAtStart, type SignOnProblem } from '../app/signOn';
import { useTranslation } from '../i18n';
import { explain } from './status/Failure';

/** Returns the name of the identity provider, or nothing if single sign-on is off. */
function useProviderName(): string | undefined {
  const { data } = useQuery({ queryKey: ['sign-on'], queryFn: readSignOn, staleTime: 60_000 });
  return data?.enabled ? data.name : undefined;
}

/** The button for single sign-on on the login page, with the reason for a failed login. */
export function SignOn() {
  const { t } = useTranslation();
  const name = useProviderName();
  const [problem, setProblem] = useState(problemAtStart);
  const [isBusy, setBusy] = useState(false);
  useEffect(forgetProblemAtStart, []);

  const begin = async () => {
    setBusy(true);
    setProblem(await goToProvider());
    setBusy(false);
  };
  const describe = (one: SignOnProblem) => {
    if ('error' in one) return explain(one.error, t);
    return t.field(one, 'failure').replace(/^./, (c) => c.toUpperCase());
  };
  return (
    <>
      {problem && (
        <Alert
          type="error"
          className="gap-below sign-on-problem"
          title={t('Single sign-on has failed')}
          description={
            <>
              <p>{describe(problem)}</p>
              {t('Redirect address of this console:')} <code>{redirectAddress()}</code>
            </>
          }
        />
      )}
      {name !== undefined && (
        <>
          <Button size="large" block loading={isBusy} onClick={begin}>
            {t('Sign in with {name}', { name })}
          </Button>
          <Divider plain>{t('or with a password')}</Divider>
        </>
      )}
    </>
  );
}

/** Renews an ended login in a new tab, so that this tab keeps everything that the user has typed. */
export function SignOnAgain({ onLogOut }: { onLogOut: () => void }) {
  const { t } = useTranslation();
  const name = useProviderName();
  return (
    <>
      {name !== undefined && (
        <Button type="primary" size="large" block href="./v1/auth/oidc/login" target="_blank">
          {t('Sign in with {name}', { name })}
        </Button>
      )}
      <Button type="link" className="gap-above" block onClick={onLogOut}>
        {t('Log out, and discard what I have typed')}
      </Button>
    </>
  );
}
