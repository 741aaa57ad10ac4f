import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, App, Button, Form, Input, Select } from 'antd';
import { useState } from 'react';
import { useNavigate } from 'react-router';
import { baseOf, publish, readStored, releaseGray, releaseToTag } from '../../api/configs';
import type { ConfigFields, ConfigKey, StoredConfig } from '../../api/types';
import { isConflict } from '../../api/versions';
import { needsApproval, useScope, useSession } from '../../app/session';
import { explain } from '../../components/status/Failure';
import { Masked } from '../../components/Masked';
import { errorOf, nameProblem } from '../../components/forms/nameRules';
import { configPath } from '../../components/navigation/paths';
import { SEPARATORS } from '../../components/text';
import { useUrlState } from '../../components/navigation/useUrlState';
import { CodeEditor } from '../../editor/CodeEditor';
import { FORMATS, formatOf } from '../../editor/names';
import { useTranslation } from '../../i18n';
import type { Proposal } from '../requests/useProposal';
import { differing, fieldsOf } from './fields';
import { GrayRule } from './GrayRule';
import { JoinDialog, type Edited } from './JoinDialog';
import { PendingRequests } from './PendingRequests';
import { PublishDialog, type Audience } from './PublishDialog';
import { useEdits } from './useEdits';
import { useFollow } from './useFollow';

const TAKEN = 'This data ID exists in the group already. Open it from the list.';

/** `line` is the line that a search has found. `gray` says that a gray release is being prepared. */
const INITIAL = { line: 0, gray: false };

const TAGS_MAX = 5;

interface Props extends StoredConfig {
  place: ConfigKey;
  onShowGrays: () => void;
}

/** The draft and the stored version, as they were when the dialog of the publication opened. */
type Preview = Edited & Pick<StoredConfig, 'digest'> & { exists: boolean };

/** Edits and publishes a configuration. */
export function ContentTab({ place, current, grays, digest, onShowGrays }: Props) {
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
  const { shown, names, base, stored, isChanged, hasConflict, change, discard } = useEdits(place, current);
  const [preview, setPreview] = useState<Preview | null>(null);
  const [joined, setJoined] = useState<Edited | null>(null);
  const key = isNew ? { ...place, dataId: names.dataId.trim(), groupName: names.groupName.trim() } : place;

  const fieldsIn = (seen: Preview) => (seen.exists ? differing(seen.base, seen.ours) : seen.ours);

  const write = (seen: Preview, audience: Audience) => {
    const target = baseOf(key, seen);
    if (audience === 'all') return publish(target, fieldsIn(seen));
    const { content } = seen.ours;
    return 'tag' in audience ? releaseToTag(target, audience.tag, content) : releaseGray(target, audience, content);
  };

  /** Closes a refused preview, and shows what somebody else has changed since it opened. */
  const showChange = async (seen: Preview) => {
    await queries.invalidateQueries({ queryKey: ['configs'] });
    setPreview(null);
    if (isNew) void message.error(t(TAKEN));
    else setJoined(seen);
  };

  const propose = (seen: Preview, proposal: Proposal) =>
    proposal.open(async () => {
      const { groupName, dataId } = key;
      try {
        const request = await proposal.store([{ groupName, dataId, ...fieldsIn(seen), baseDigest: seen.digest }]);
        discard();
        return request;
      } catch (error) {
        if (!isConflict(error)) throw error;
        await showChange(seen);
        throw new Error('', { cause: error });
      }
    });

  const send = async (seen: Preview, audience: Audience): Promise<void> => {
    try {
      await write(seen, audience);
    } catch (error) {
      if (isConflict(error)) await showChange(seen);
      else void message.error({ content: explain(error, t), duration: 6 });
      return;
    }
    // Without the draft, the editor shows what it has of the server.
    await queries.invalidateQueries({ queryKey: ['configs'] });
    setPreview(null);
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

  const edited = { base, ours: shown, grays };
  const join = (fields: ConfigFields) => {
    change(fields, { base: stored });
    setJoined(null);
  };
  const groupProblem = isNew ? nameProblem('config', key.groupName, t) : undefined;
  const isNamed = key.dataId !== '' && key.groupName !== '';
  const taken = useQuery({
    queryKey: ['configs', 'taken', key],
    queryFn: () => readStored(key),
    enabled: isNew && isNamed && !preview,
  });
  const idProblem = isNew && taken.data?.current ? t(TAKEN) : isNew ? nameProblem('config', key.dataId, t) : undefined;
  const tags = shown.configTags === '' ? [] : shown.configTags.split(',');
  const hasManyTags = tags.length > TAGS_MAX && shown.configTags !== stored.configTags;
  const canPublish = isNamed && isChanged && !idProblem && !groupProblem && !hasManyTags;
  // A new name may have gray releases without a main version.
  const seenDigest = isNew ? (taken.data?.digest ?? digest) : digest;
  const askPublish = () => {
    if (hasConflict) setJoined(edited);
    else if (canPublish) setPreview({ ...edited, digest: seenDigest, exists: current !== null });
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
      {hasConflict && !preview && (
        <Alert
          type="warning"
          showIcon
          className="gap-below"
          title={t('Somebody has changed this configuration since you began.')}
          action={<Button onClick={() => setJoined(edited)}>{t('Compare and join')}</Button>}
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
                  change(names.hasFormat ? {} : { type: formatOf(target.value) }, {
                    names: { ...names, dataId: target.value },
                  })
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
            onChange={(type) => change({ type }, isNew ? { names: { ...names, hasFormat: true } } : {})}
            options={FORMATS.map((format) => ({ value: format, label: format.toUpperCase() }))}
          />
        </Form.Item>
        <Form.Item label={t('Application')} htmlFor="application">
          <Input id="application" value={shown.appName} onChange={({ target }) => change({ appName: target.value })} />
        </Form.Item>
        <Form.Item
          label={t('Tags')}
          htmlFor="tags"
          {...errorOf(hasManyTags ? t('Use at most {count} tags.', { count: TAGS_MAX }) : undefined)}
        >
          <Select
            id="tags"
            mode="tags"
            open={false}
            suffix={null}
            tokenSeparators={SEPARATORS}
            value={tags}
            onChange={(next: string[]) => change({ configTags: next.join(',') })}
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
      {preview && (
        <PublishDialog
          place={key}
          before={preview.exists ? preview.base : null}
          after={preview.ours}
          grays={preview.grays}
          isGray={isGray}
          onPublish={(audience) => send(preview, audience)}
          onPropose={(proposal) => propose(preview, proposal)}
          onClose={() => setPreview(null)}
        />
      )}
      {joined && (
        <JoinDialog
          place={place}
          edited={joined}
          theirs={current && fieldsOf(current)}
          grays={grays}
          onJoined={join}
          onClose={() => setJoined(null)}
        />
      )}
    </div>
  );
}
