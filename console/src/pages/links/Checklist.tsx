import { useMutation } from '@tanstack/react-query';
import { Alert, Button, Tag } from 'antd';
import { checkMove, type LinkOptions, type LinkStatus, type MoveStep } from '../../api/links';
import { explain } from '../../components/status/Failure';
import { plain } from '../../components/text';
import { Time } from '../../components/time/Time';
import { useTranslation } from '../../i18n';
import { STEP_STATES } from './labels';
import { NameList } from './NameList';

/** Shows what is left to do before the other side can be switched off. */
export function Checklist({ link }: { link: LinkOptions & LinkStatus }) {
  const { t } = useTranslation();
  // This is not a query, because the console repeats queries after every change and reconnect.
  const check = useMutation({ mutationFn: () => checkMove(link.name), networkMode: 'always' });
  const found = check.data?.state === 'unknown' ? undefined : check.data;
  const { count } = link.servicesThere;
  const isFinished = found?.moveFinished === true && link.state === 'in-sync' && count <= found.servicesThere.count;
  const isLimited = link.namespaces.length > 0 || link.services.length > 0;
  return (
    <>
      <div className="link-part">
        <b>{t('Checklist for a move')}</b>
        <Button size="small" loading={check.isPending} onClick={() => check.mutate()}>
          {t('Check the move')}
        </Button>
      </div>
      <div aria-live="polite">
        {check.isIdle && (
          <div className="note">{t('The check puts load on the other side, so it runs only when you ask for it.')}</div>
        )}
        {check.isError && <div className="problem">{explain(check.error, t)}</div>}
        {check.isSuccess && !found?.checklist.length && (
          <div className="problem">{t('The link cannot ask the other side now. Try again in a moment.')}</div>
        )}
        {found?.checklist.map((step) => (
          <Step key={step.topic} step={step} />
        ))}
      </div>
      {check.isSuccess && (
        <div className="note">
          {t('Last check:')} <Time at={check.submittedAt} />
        </div>
      )}
      {isFinished && (
        <Alert
          className="gap-above"
          type="success"
          showIcon
          title={
            isLimited ? t('The move is finished for the selected namespaces and services') : t('The move is finished')
          }
          description={t('If you are moving away from the other side, you can remove the link now.')}
        />
      )}
    </>
  );
}

function Step({ step }: { step: MoveStep }) {
  const { t } = useTranslation();
  const { text, color } = STEP_STATES[step.state];
  return (
    <div className="move-step">
      <span>
        <Tag color={color}>{t(text)}</Tag>
      </span>
      <div>
        <b>{t.field(step, 'title')}</b>
        <div>{plain(t.field(step, 'text'))}</div>
        <NameList list={step} />
        {step.command !== '' && <code>{plain(step.command)}</code>}
      </div>
    </div>
  );
}
