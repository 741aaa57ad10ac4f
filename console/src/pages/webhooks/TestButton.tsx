import { App, Button } from 'antd';
import { useState } from 'react';
import { testWebhook } from '../../api/webhooks';
import { explain } from '../../components/status/Failure';
import { plain } from '../../components/text';
import { useTranslation } from '../../i18n';

/** Sends a test message. Its result also becomes the status of the webhook. */
export function TestButton({ name }: { name: string }) {
  const { t } = useTranslation();
  const { message, modal } = App.useApp();
  const [isBusy, setBusy] = useState(false);
  const fail = (reason: string) =>
    modal.error({
      title: t('The test of {name} has failed', { name: plain(name) }),
      content: reason,
      okText: t('Close'),
    });
  const send = async () => {
    setBusy(true);
    try {
      const test = await testWebhook(name);
      if (test.delivered) void message.success(t('{name} has accepted the test', { name: plain(name) }));
      else fail(plain(t.field(test, 'failure')));
    } catch (error) {
      fail(explain(error, t));
    }
    setBusy(false);
  };
  return (
    <Button type="link" size="small" loading={isBusy} onClick={send}>
      {t('Send a test')}
    </Button>
  );
}
