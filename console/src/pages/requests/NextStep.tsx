import { Alert, type AlertProps } from 'antd';
import { isPending, type ChangeRequest } from '../../api/review';
import { protectionOf, useScope } from '../../app/session';
import { plain } from '../../components/text';
import { useTranslation, type Text } from '../../i18n';
import { plainLines } from './texts';

function stepOf(request: ChangeRequest, isProtected: boolean): Text | undefined {
  const { status, operations, author } = request;
  const mayPublish = operations.includes('PUBLISH');
  switch (status) {
    case 'OPEN':
      if (request.gray !== undefined && mayPublish) return undefined;
      if (!isProtected) {
        return 'Nothing is published yet. This namespace is not protected, so an approval is optional.';
      }
      if (mayPublish) return 'Nothing is published yet. Your role is exempt, so you need no approval.';
      if (author === '') return 'It was made without a login, so nobody can approve it. Make it again.';
      return operations.includes('APPROVE')
        ? 'It waits for your review. Once it is approved, it can be published.'
        : 'It waits for the approval of a second user who may change these configurations. Send them the address of this page.';
    case 'APPROVED':
      if (mayPublish && request.gray !== undefined) {
        return 'Approved, and released to some clients. Widen the gray release, publish to all, or end it.';
      }
      return mayPublish
        ? 'Approved, and not published to all yet. Publish it at once, or in steps with a gray release.'
        : 'Approved. It waits for somebody who may change these configurations to publish it.';
    case 'REJECTED':
      return operations.includes('REVISE')
        ? 'Rejected by {user}. Edit it to ask for a new review, or withdraw it.'
        : 'Rejected by {user}. It stays so until its author edits it.';
    case 'PUBLISHING':
      return 'It is being published. This page shows the result in a moment.';
    case 'PUBLISHED':
    case 'ROLLED_BACK':
    case 'WITHDRAWN':
      return undefined;
  }
}

/** Says what a request waits for. */
export function NextStep({ request }: { request: ChangeRequest }) {
  const { t } = useTranslation();
  const isProtected = protectionOf(useScope(), request.namespaceId) !== undefined;
  const { status, events, changes, operations } = request;
  const step = stepOf(request, isProtected);
  const rejection = status === 'REJECTED' ? events.findLast((one) => one.kind === 'REJECTED') : undefined;
  const count = changes.filter((one) => one.outdated).length;
  const unparsed = changes.filter((one) => one.problem).length;
  const look: AlertProps = { showIcon: true, role: 'status', className: 'gap-below compact' };
  if (!isPending(request) && !rejection) return null;
  return (
    <>
      {step && (count === 0 || rejection) && (
        <Alert
          {...look}
          type={rejection ? 'error' : 'info'}
          title={t(step, { user: plain(t.user(rejection?.user ?? '')) })}
          description={rejection?.text && <div className="lines">{plainLines(rejection.text)}</div>}
        />
      )}
      {count > 0 && (
        <Alert
          {...look}
          type="warning"
          title={t(
            '{count} {count:configuration has|configurations have} changed since the request was saved, so it cannot be published.',
            { count },
          )}
          description={
            operations.includes('REVISE')
              ? t('Bring each outdated one up to date below, or take it out.')
              : t('It waits for its author to bring it up to date.')
          }
        />
      )}
      {unparsed > 0 && (
        <Alert
          {...look}
          type="warning"
          title={t('{count} {count:content does|contents do} not parse.', { count: unparsed })}
        />
      )}
    </>
  );
}
