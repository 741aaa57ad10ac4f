import { EditorState, type Extension } from '@codemirror/state';
import type { Language } from '../i18n';

/** The texts of CodeMirror itself, by their English form. */
const CHINESE = {
  Find: '查找',
  Replace: '替换为',
  next: '下一个',
  previous: '上一个',
  all: '全部',
  'match case': '区分大小写',
  regexp: '正则表达式',
  'by word': '全词匹配',
  replace: '替换',
  'replace all': '全部替换',
  close: '关闭',
  'current match': '当前匹配',
  'on line': '所在行',
  'replaced $ matches': '已替换 $ 处',
  'replaced match on line $': '已替换第 $ 行的匹配',
  'Go to line': '跳转到行',
  go: '跳转',
  '$ unchanged lines': '$ 行未改动',
  'Fold line': '折叠',
  'Unfold line': '展开',
  'folded code': '已折叠的内容',
  unfold: '展开',
  Diagnostics: '问题',
  'No diagnostics': '没有问题',
  'Control character': '控制字符',
  'Selection deleted': '已删除所选内容',
  Completions: '补全',
};

export const phrases = (language: Language): Extension =>
  language === 'zh' ? EditorState.phrases.of(CHINESE) : [];
