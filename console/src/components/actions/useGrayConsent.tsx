import { Alert, Checkbox } from 'antd';
import { useState } from 'react';
import type { ConfigKey } from '../../api/types';
import { useTranslation } from '../../i18n';
import { useDelivery } from '../status/Delivery';
import { GrayDoubts, isDoubtful } from '../status/Departures';
import { explain } from '../status/Failure';

/**
 * Checks the clients of a gray release for a dialog that publishes its content to all. If clients
 * have disappeared, the dialog stays blocked until the user has answered the question.
 *
 * @param subject a configuration, or the id of a request
 */
export function useGrayConsent(subject: ConfigKey | number, grayName: string) {
  const { t } = useTranslation();
  const { data, error, isFetchedAfterMount } = useDelivery(subject);
  const [agrees, setAgrees] = useState(false);
  const doubts = (data?.grays ?? []).filter((one) => one.grayName === grayName && isDoubtful(one));
  const hasLosses = doubts.some((one) => one.effect.missing > 0);
  const look = { showIcon: true, className: 'delivery gap-below' };
  const question = (
    <>
      {error && (
        <Alert
          {...look}
          type="warning"
          title={t('The listeners cannot be counted now.')}
          description={explain(error, t)}
        />
      )}
      {doubts.length > 0 && (
        <Alert
          {...look}
          type={hasLosses ? 'error' : 'warning'}
          title={
            <>
              <GrayDoubts grays={doubts} namesConfigs={typeof subject === 'number'} />
              {hasLosses && (
                <Checkbox checked={agrees} onChange={(event) => setAgrees(event.target.checked)}>
                  {t('Publish anyway. This content may stop the other clients too.')}
                </Checkbox>
              )}
            </>
          }
        />
      )}
    </>
  );
  // The answer that the page has cached may be older than a crash.
  return { question, hasDoubts: doubts.length > 0, isBlocked: !isFetchedAfterMount || (hasLosses && !agrees) };
}
