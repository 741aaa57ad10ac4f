import { Alert, Button, Form } from 'antd';
import { useId, useState } from 'react';
import { addLink, changeLink, previewLink, type LinkOptions, type LinkValues, type Preview } from '../../api/links';
import { orNew } from '../../api/versions';
import { useRebase } from '../../components/changes/useRebase';
import { useSeen } from '../../components/changes/useSeen';
import { useShowChange } from '../../components/changes/useShowChange';
import { Dialog } from '../../components/actions/Dialog';
import { explain } from '../../components/status/Failure';
import { plain } from '../../components/text';
import { useAction } from '../../components/actions/useAction';
import { useRiskyChange } from '../../components/actions/useRiskyChange';
import { useTranslation, type Text } from '../../i18n';
import { LinkFields } from './LinkFields';
import { LinkPreview } from './LinkPreview';
import { linkSubject, requestOf, valuesOf, type Values } from './values';

/** Changes a link. If there is no link, it shows a preview first and then adds the link. */
export function LinkDialog({ old: opened, onClose }: { old: LinkOptions | null; onClose: () => void }) {
  const { t } = useTranslation();
  const [old, save] = useSeen<LinkOptions | null>(opened, orNew(linkSubject(opened?.name ?? '')));
  const [form] = Form.useForm<Values>();
  useRebase(form, valuesOf(old));
  const showChange = useShowChange();
  const name = useId();
  const run = useAction();
  const risky = useRiskyChange();
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState<unknown>(null);
  const [previewed, setPreviewed] = useState<{ request: LinkValues; preview: Preview } | null>(null);

  // A failure stays in the dialog, because it often says which option to correct.
  const attempt = async (step: () => Promise<void>) => {
    setBusy(true);
    setFailure(null);
    await step().catch((error: unknown) => showChange(error) || setFailure(error));
    setBusy(false);
  };
  const finish = async (change: Promise<unknown>, done: Text) => {
    await change;
    await run(() => change, done);
    onClose();
  };
  const submit = (values: Values) =>
    attempt(async () => {
      const request = requestOf(old, values);
      if (old)
        await finish(
          risky((force) => save(() => changeLink(old, request, force))),
          'Saved',
        );
      else if (previewed) await finish(addLink(previewed.request), 'Created');
      else setPreviewed({ request, preview: await previewLink(request) });
    });
  const back = () => {
    setPreviewed(null);
    setFailure(null);
  };

  const next = previewed ? t('Start the link') : t('Preview');
  return (
    <Dialog
      title={old ? plain(old.name) : t('New link')}
      width={720}
      centered
      okText={old ? t('Save') : next}
      okButtonProps={{ htmlType: 'submit', form: name, loading: isBusy }}
      onCancel={onClose}
      footer={(buttons) => (
        <>
          {previewed && (
            <Button disabled={isBusy} onClick={back}>
              {t('Back')}
            </Button>
          )}
          {buttons}
        </>
      )}
    >
      {/* The form stays mounted during the preview, so that it keeps what was typed. */}
      <div hidden={previewed !== null}>
        <Form<Values>
          form={form}
          name={name}
          layout="vertical"
          initialValues={valuesOf(old)}
          scrollToFirstError={{ block: 'center', focus: true }}
          onFinish={submit}
          // A second click cancels the first validation, which then fails without errors.
          onFinishFailed={({ errorFields }) => errorFields.length > 0 && back()}
        >
          <LinkFields old={old} />
        </Form>
      </div>
      {previewed && <LinkPreview preview={previewed.preview} />}
      {failure !== null && <Alert className="gap-above breaking" type="error" showIcon title={explain(failure, t)} />}
    </Dialog>
  );
}
