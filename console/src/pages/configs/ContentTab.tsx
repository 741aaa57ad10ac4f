import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, App, Button, Form, Input, Select } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { publish, readConfig, releaseGray, releaseToTag } from '../../api/configs';
import { ApiError } from '../../api/http';
import type { ConfigDetail, ConfigKey, GrayRelease } from '../../api/types';
import { needsApproval, useScope, useSession } from '../../app/session';
import { Dialog } from '../../components/Dialog';
import { explain } from '../../components/Failure';
import { Masked } from '../../components/Masked';
import { errorOf, nameProblem } from '../../components/nameRules';
import { configPath } from '../../components/paths';
import { SEPARATORS } from '../../components/text';
import { useUrlState } from '../../components/useUrlState';
import { CodeEditor } from '../../editor/CodeEditor';
import { ConflictView } from '../../editor/ConflictView';
import { FORMATS, formatOf } from '../../editor/names';
import { useTranslation } from '../../i18n';
import type { Proposal } from '../requests/useProposal';
import { GrayRule } from './GrayRule';
import { PendingRequests } from './PendingRequests';
import { PublishDialog, type Audience } from './PublishDialog';
import { useEdits } from './useEdits';
import { useFollow } from './useFollow';

/** Code of the interface for a content that is no longer the one that was to be replaced. */
const CONFLICT = 20005;

const TAKEN = 'This data ID exists in the group already. Open it from the list.';

/** `line` is the line that a search has found. `gray` says that a gray release is being prepared. */
const INITIAL = { line: 0, gray: false };

interface Props {
  place: ConfigKey;
  /** Version on the server; null for a new configuration. */
  current: ConfigDetail | null;
  grays: GrayRelease[];
  onShowGrays: () => void;
}

/** Edits and publishes a configuration. */
export function ContentTab({ place, current, grays, onShowGrays }: Props) {
  const { t } = useTranslation();
  const { canWrite } = useSession();
  const { message } = App.useApp();
  const queries = useQueryClient();
  const navigate = useNavigate();
  const isReviewed = needsApproval(useScope(), place.namespaceId);
  const [, follow] = useFollow();
  const [{ line, gray }, setState] = useUrlState(INITIAL);
  const isGray = gray && !isReviewed && current !== null;
  const isNew = place.dataId === '';
  const { shown, names, edits, base, stored, isChanged, isOld, change, discard } = useEdits(place, current);
  const [isPublishing, setPublishing] = useState(false);
  const [isMerging, setMerging] = useState(false);
  const key = isNew ? { ...place, dataId: names.dataId.trim(), groupName: names.groupName.trim() } : place;

  const publishToAll = () =>
    current
      ? publish(key, edits, {
          replaces: edits.content === undefined ? undefined : base.md5 || null,
        })
      : publish(key, shown, { replaces: null });

  const release = (audience: Exclude<Audience, 'all'>) =>
    'tag' in audience ? releaseToTag(key, audience.tag, shown.content) : releaseGray(key, audience, shown.content);

  const join = async () => {
    await queries.invalidateQueries({ queryKey: ['configs', 'one'] });
    setPublishing(false);
    setMerging(true);
  };

  const propose = (proposal: Proposal) =>
    proposal.open(async () => {
      const { groupName, dataId } = key;
      const fields = current ? { ...edits, baseMd5: base.md5 } : { ...shown, baseMd5: '' };
      try {
        const request = await proposal.store([{ groupName, dataId, ...fields }]);
        discard();
        return request;
      } catch (error) {
        if (!(error instanceof ApiError && error.coded?.code === 'conflict')) throw error;
        if (!isNew) await join();
        throw isNew ? new Error(t(TAKEN)) : error;
      }
    });

  const send = async (audience: Audience): Promise<void> => {
    try {
      await (audience === 'all' ? publishToAll() : release(audience));
    } catch (error) {
      if (!(error instanceof ApiError && error.code === CONFLICT)) {
        void message.error({ content: explain(error, t), duration: 6 });
      } else if (isNew) {
        void message.error(t(TAKEN));
      } else {
        await join();
      }
      return;
    }
    // Without the draft, the editor shows what it has of the server.
    await queries.invalidateQueries({ queryKey: ['configs'] });
    setPublishing(false);
    if (gray) setState({ gray: false });
    if (audience === 'all') {
      discard();
      void message.success(t('Published'));
      if (isNew) await navigate(`${configPath(key)}&follow=true`, { replace: true });
      else follow();
    } else {
      change({ content: stored.content });
      void message.success(t('Published as a gray release'));
      onShowGrays();
    }
  };

  const merge = (content: string) => {
    change({ content }, { base: stored });
    setMerging(false);
  };
  const groupProblem = isNew ? nameProblem('config', key.groupName, t) : undefined;
  const isNamed = key.dataId !== '' && key.groupName !== '';
  const taken = useQuery({
    queryKey: ['configs', 'taken', key],
    queryFn: () => readConfig(key),
    enabled: isNew && isNamed && !isPublishing,
  });
  const idProblem = isNew && taken.data ? t(TAKEN) : isNew ? nameProblem('config', key.dataId, t) : undefined;
  const canPublish = isNamed && isChanged && !idProblem && !groupProblem;
  const askPublish = () => {
    if (isOld) setMerging(true);
    else if (canPublish) setPublishing(true);
  };

  return (
    <div className="content-tab">
      {!isNew && <PendingRequests place={place} />}
      {gray && (
        <Alert
          type="info"
          showIcon
          className="gap-below"
          title={
            isReviewed
              ? t(
                  'In this protected namespace, request the change first. After the approval, start the gray release from the change request.',
                )
              : t('Edit the content for the gray release. You choose its clients in the next step.')
          }
        />
      )}
      {grays.length > 0 && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={
            <>
              {t('A gray release gives these clients another content:')}{' '}
              {grays.map((one) => (
                <GrayRule key={one.name} release={one} />
              ))}
            </>
          }
          action={
            <Button size="small" onClick={onShowGrays}>
              {t('Show')}
            </Button>
          }
        />
      )}
      {isOld && !isPublishing && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t('Another content was published since you began.')}
          action={<Button onClick={() => setMerging(true)}>{t('Compare and join')}</Button>}
        />
      )}
      <Form layout="vertical" className="config-form" disabled={!canWrite}>
        {isNew && (
          <>
            <Form.Item label={t('Data ID')} htmlFor="data-id" required {...errorOf(idProblem)}>
              <Input
                id="data-id"
                autoFocus
                value={names.dataId}
                placeholder="application.yaml"
                onChange={({ target }) =>
                  change({ type: formatOf(target.value) }, { names: { ...names, dataId: target.value } })
                }
              />
            </Form.Item>
            <Form.Item label={t('Group')} htmlFor="group" required {...errorOf(groupProblem)}>
              <Input
                id="group"
                value={names.groupName}
                onChange={({ target }) => change({}, { names: { ...names, groupName: target.value } })}
              />
            </Form.Item>
          </>
        )}
        <Form.Item label={t('Format')} htmlFor="format" className="short">
          <Select
            id="format"
            value={shown.type}
            onChange={(type) => change({ type })}
            options={FORMATS.map((format) => ({ value: format, label: format.toUpperCase() }))}
          />
        </Form.Item>
        <Form.Item label={t('Application')} htmlFor="application">
          <Input id="application" value={shown.appName} onChange={({ target }) => change({ appName: target.value })} />
        </Form.Item>
        <Form.Item label={t('Tags')} htmlFor="tags">
          <Select
            id="tags"
            mode="tags"
            maxCount={5}
            open={false}
            suffix={null}
            tokenSeparators={SEPARATORS}
            value={shown.configTags === '' ? [] : shown.configTags.split(',')}
            onChange={(tags: string[]) => change({ configTags: tags.join(',') })}
          />
        </Form.Item>
        <Form.Item label={t('Description')} htmlFor="description" className="long">
          <Input id="description" value={shown.desc} onChange={({ target }) => change({ desc: target.value })} />
        </Form.Item>
      </Form>
      <Masked names={place}>
        <CodeEditor
          value={shown.content}
          format={shown.type}
          label={t('Content')}
          line={line}
          onChange={canWrite ? (content) => change({ content }) : undefined}
          onSave={askPublish}
        />
      </Masked>
      {(canWrite || isChanged) && (
        <div className="editor-foot">
          <span className="muted">{isChanged ? t('Not published yet') : ''}</span>
          <Button disabled={!isChanged} onClick={discard}>
            {t('Discard')}
          </Button>
          <Button type="primary" disabled={!canPublish} onClick={askPublish}>
            {t(isReviewed ? 'Request the change …' : isGray ? 'Gray release …' : 'Publish …')}
          </Button>
        </div>
      )}
      {isPublishing && (
        <PublishDialog
          place={key}
          before={current && stored}
          after={shown}
          grays={grays}
          isGray={isGray}
          onPublish={send}
          onPropose={propose}
          onClose={() => setPublishing(false)}
        />
      )}
      {isMerging && (
        <Dialog
          width={1100}
          footer={null}
          title={t('Two people changed this configuration')}
          onCancel={() => setMerging(false)}
        >
          <Masked names={place}>
            <ConflictView base={base.content} theirs={stored.content} ours={shown.content} onMerged={merge} />
          </Masked>
        </Dialog>
      )}
    </div>
  );
}
