import type { EventKind, Format } from '../../api/webhooks';
import type { Text } from '../../i18n';

export const FORMATS: Record<Format, Text> = {
  JSON: 'JSON',
  DINGTALK: 'DingTalk',
  FEISHU: 'Feishu',
  WECOM: 'WeCom',
  SLACK: 'Slack',
};

export const EVENTS: Record<EventKind, { name: Text; about: Text }> = {
  config: { name: 'Configurations', about: 'A configuration is published or deleted' },
  request: { name: 'Change requests', about: 'A change request waits, is approved or is rejected' },
  service: { name: 'Services', about: 'A service has no usable instance' },
  finding: { name: 'Findings', about: 'The cluster has a new finding' },
};
