import { useQuery } from '@tanstack/react-query';
import { Alert, Button, Form, Input, Select, Tag, Typography } from 'antd';
import { useState } from 'react';
import { createToken, listTokens, revokeToken, type ApiToken, type NewToken, type TokenValues } from '../../api/access';
import { DataTable } from '../../components/DataTable';
import { FormDialog } from '../../components/forms/FormDialog';
import { Name } from '../../components/Name';
import { listedBy, nameRule, unusedRule } from '../../components/forms/nameRules';
import { itemsIn, plain } from '../../components/text';
import { Time } from '../../components/time/Time';
import { clock } from '../../components/time/time';
import { useConfirm } from '../../components/actions/useConfirm';
import { useTranslation } from '../../i18n';

const LIFE_DAYS = [30, 90, 365];

export function TokensTab() {
  const { t } = useTranslation();
  const confirm = useConfirm('server');
  const [isAdding, setAdding] = useState(false);
  const [created, setCreated] = useState<NewToken>();
  const query = useQuery({ queryKey: ['access', 'tokens'], queryFn: listTokens });

  const revoke = ({ name }: ApiToken) =>
    confirm({
      title: t('Revoke the token {name}?', { name }),
      effect: t(
        'If logins are required, the clients with this token are disconnected, and their ephemeral instances are removed.',
      ),
      button: 'Revoke the token',
      done: 'Saved',
      change: () => revokeToken(name),
    });

  return (
    <>
      {created && <Secret token={created} onClose={() => setCreated(undefined)} />}
      <div className="filters">
        <Button type="primary" onClick={() => setAdding(true)}>
          {t('New token')}
        </Button>
      </div>
      <DataTable<ApiToken>
        query={query}
        rowKey="name"
        empty={t('No tokens yet. Give each application or pipeline its own token.')}
        columns={[
          { title: t('Name'), render: (_, one) => <Name text={one.name} /> },
          { title: t('Roles'), render: (_, one) => plain(one.roles.join(', ')) },
          { title: t('Created by'), responsive: ['sm'], render: (_, one) => plain(t.user(one.createdBy)) },
          {
            title: t('Expires'),
            render: (_, one) => (
              <span className="marked">
                {one.expiresAt === 0 ? t('Never') : clock(one.expiresAt)}
                {one.expired && <Tag>{t('Token expired')}</Tag>}
              </span>
            ),
          },
          { title: t('Last used'), responsive: ['sm'], render: (_, one) => <Time at={one.lastUsedAt} /> },
          { title: t('Address'), responsive: ['sm'], render: (_, one) => plain(one.lastUsedFrom) },
          {
            key: 'actions',
            align: 'right',
            render: (_, one) => (
              <Button type="link" size="small" danger onClick={() => revoke(one)}>
                {t('Revoke the token')}
              </Button>
            ),
          },
        ]}
      />
      {isAdding && (
        <FormDialog<TokenValues>
          title={t('New token')}
          button="Create"
          done="Created"
          initialValues={{ expires: '90d' }}
          change={async (values) =>
            setCreated(await createToken({ ...values, roles: itemsIn(values.roles).join(',') }))
          }
          onClose={() => setAdding(false)}
        >
          <Form.Item
            name="name"
            label={t('Name')}
            rules={[{ required: true }, nameRule('token', t), unusedRule(listedBy(listTokens), t)]}
          >
            <Input autoFocus autoComplete="off" />
          </Form.Item>
          <Form.Item
            name="roles"
            label={t('Roles')}
            extra={t('Separate several roles with commas.')}
            rules={[{ required: true }]}
          >
            <Input autoComplete="off" />
          </Form.Item>
          <Form.Item name="expires" label={t('Expires')}>
            <Select
              options={[
                ...LIFE_DAYS.map((days) => ({
                  value: `${days}d`,
                  label: t('In {days} days', { days }),
                })),
                { value: '', label: t('Never') },
              ]}
            />
          </Form.Item>
        </FormDialog>
      )}
    </>
  );
}

function Secret({ token, onClose }: { token: NewToken; onClose: () => void }) {
  const { t } = useTranslation();
  return (
    <Alert
      type="success"
      showIcon
      className="gap-below"
      title={t('Copy the secret of {name} now. You cannot see it again.', { name: token.name })}
      action={<Button onClick={onClose}>{t('Hide the secret')}</Button>}
      description={
        <>
          <Typography.Paragraph code copyable className="token-secret">
            {token.secret}
          </Typography.Paragraph>
          {t('Send it as a Bearer token, or as the password of the user {name}.', {
            name: token.name,
          })}
          {token.rolesWithoutPermissions.map((role) => (
            <div key={role}>{t('The role {role} has no permissions yet.', { role: plain(role) })}</div>
          ))}
        </>
      }
    />
  );
}
