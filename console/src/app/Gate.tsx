import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Modal, Spin } from 'antd';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { isOfProvider, readRights, type Login, type Rights } from '../api/access';
import { readState } from '../api/cluster';
import { setToken, whenDenied } from '../api/http';
import { Failure } from '../components/status/Failure';
import { SignOnAgain } from '../components/SignOn';
import { useTranslation } from '../i18n';
import { LoginForm, LoginPage } from '../pages/LoginPage';
import { discardDrafts } from './drafts';
import { Frame } from './Frame';
import { keep, read } from './preferences';
import { mayWrite, mayWriteIn } from './rights';
import { ScopeContext, SessionContext, type Session } from './session';
import { useAddressScope } from './useAddressScope';

/** The token is kept for all tabs. */
const TOKEN = 'token';

const RETRY_MILLIS = 3000;

/** Asks again until the node has answered once. */
const untilAnswered = ({ state }: { state: { data: unknown } }) => state.data === undefined && RETRY_MILLIS;

/** Above all dialogs. */
const LOGIN_Z_INDEX = 1500;

/** Stands for the user where no login is needed. */
const ANYBODY: Rights = { username: '', isAdmin: true, permissions: [] };

/** Shows the login where one is needed, and else the console for that user. */
export function Gate() {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const [token, setOwnToken] = useState(() => read(TOKEN) ?? '');
  const [hasEnded, setEnded] = useState(false);
  setToken(token);

  const state = useQuery({
    queryKey: ['state'],
    queryFn: readState,
    staleTime: 60_000,
    refetchInterval: untilAnswered,
  });
  const isOpen = state.data?.login_page_enabled === 'false';
  const rights = useQuery({
    queryKey: ['access', 'rights'],
    queryFn: readRights,
    enabled: state.data !== undefined && !isOpen && token !== '' && !hasEnded,
  });

  const follow = useCallback(
    (next: string) => {
      setToken(next);
      setOwnToken(next);
      setEnded(false);
      if (next === '') queries.clear();
      else void queries.invalidateQueries();
    },
    [queries],
  );
  const change = useCallback(
    (next: string) => {
      // Other tabs keep their drafts, because nobody was asked there.
      if (next === '') discardDrafts();
      keep(TOKEN, next);
      follow(next);
    },
    [follow],
  );
  useEffect(() => whenDenied(() => setEnded(true)), []);
  useEffect(() => {
    const onStorage = ({ key, newValue }: StorageEvent) => {
      if (key === `pharos.${TOKEN}`) follow(newValue ?? '');
    };
    addEventListener('storage', onStorage);
    return () => removeEventListener('storage', onStorage);
  }, [follow]);

  const waiting = <Spin className="page-spin" delay={300} />;
  if (!state.data) {
    return state.isError ? <Failure error={state.error} retry={() => void state.refetch()} /> : waiting;
  }
  const onLogin = (login: Login) => change(login.accessToken);
  const known = isOpen ? ANYBODY : rights.data;
  if (!isOpen && (token === '' || (hasEnded && !known))) {
    return <LoginPage needsAdmin={state.data.auth_admin_request === 'true'} onLogin={onLogin} />;
  }
  if (!known) {
    return rights.isError ? <Failure error={rights.error} retry={() => void rights.refetch()} /> : waiting;
  }
  // The page stays below the login, with all that was typed into it.
  return (
    <>
      <Inside rights={known} changeToken={change} />
      {hasEnded && !isOpen && (
        <Modal
          open
          closable={false}
          keyboard={false}
          width={400}
          zIndex={LOGIN_Z_INDEX}
          title={t('Your login has ended')}
          footer={null}
        >
          <p>{t('Log in again to go on. What you have typed is still here.')}</p>
          {isOfProvider(known.username) ? (
            <SignOnAgain onLogOut={() => change('')} />
          ) : (
            <LoginForm username={known.username} onLogin={onLogin} onLogOut={() => change('')} />
          )}
        </Modal>
      )}
    </>
  );
}

function Inside({ rights, changeToken }: { rights: Rights; changeToken: (token: string) => void }) {
  const queries = useQueryClient();
  const lastRights = useRef(rights);
  // Reload all data when the rights change, because they decide what the user may read.
  useEffect(() => {
    if (lastRights.current !== rights) void queries.invalidateQueries();
    lastRights.current = rights;
  }, [rights, queries]);
  const scope = useAddressScope(rights);
  const namespaceId = scope?.namespaceId ?? '';
  const session = useMemo<Session>(
    () => ({
      username: rights.username,
      isAdmin: rights.isAdmin,
      canWrite: mayWriteIn(rights, namespaceId),
      mayWrite: (resource) => mayWrite(rights, resource),
      mayWriteIn: (namespace) => mayWriteIn(rights, namespace),
      changeToken,
    }),
    [rights, namespaceId, changeToken],
  );
  if (!scope) return <Spin className="page-spin" delay={300} />;
  return (
    <SessionContext value={session}>
      <ScopeContext value={scope}>
        <Frame />
      </ScopeContext>
    </SessionContext>
  );
}
