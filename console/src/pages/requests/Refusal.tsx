import { Alert, Checkbox } from 'antd';
import { explain } from '../../components/status/Failure';
import { useTranslation } from '../../i18n';
import { isUnparsed, type Attempt } from './useAttempt';

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });

/** Says why a change was refused, and offers to force a content that does not parse. */
export function Refusal({ attempt }: { attempt: Attempt }) {
  const { t } = useTranslation();
  const { error, mayForce, force, setForce } = attempt;
  // An error without a message has been shown elsewhere.
  if (error === null || explain(error, t) === '') return null;
  // The checkbox replaces the advice to force the change.
  const advice = isUnparsed(error) ? ` (expected: ${error.coded?.values['expected']})` : '';
  const reason = explain(error, t).replace(advice, '');
  return (
    <div ref={reveal} className="gap-above">
      <Alert
        type="error"
        showIcon
        className="compact"
        title={reason}
        description={
          mayForce && (
            <Checkbox checked={force} onChange={({ target }) => setForce(target.checked)}>
              {t('Accept contents that do not parse')}
            </Checkbox>
          )
        }
      />
    </div>
  );
}
