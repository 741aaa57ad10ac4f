import { theme, type ThemeConfig } from 'antd';
import type { Appearance } from './preferences';

const SANS =
  'system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", "PingFang SC", ' +
  '"Hiragino Sans GB", "Microsoft YaHei", "Noto Sans SC", "Noto Sans CJK SC", sans-serif';
const MONO = 'ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace';

/** Not `motion: false`, with which dialogs give the focus to their close button. */
const still = { motionDurationFast: '1ms', motionDurationMid: '1ms', motionDurationSlow: '1ms' };

const shared = {
  fontFamily: SANS,
  fontFamilyCode: MONO,
  fontSize: 13,
  borderRadius: 6,
  controlHeight: 30,
  wireframe: false,
  ...(matchMedia('(prefers-reduced-motion: reduce)').matches ? still : {}),
};

/** Returns the colours and sizes of all components. */
export function themeOf(appearance: Appearance): ThemeConfig {
  const dark = appearance === 'dark';
  return {
    algorithm: dark ? theme.darkAlgorithm : theme.defaultAlgorithm,
    token: dark
      ? {
          ...shared,
          colorPrimary: '#3fb2cc',
          colorInfo: '#2f9db6',
          colorLink: '#55bdd3',
          colorPrimaryBg: '#16313a',
          colorPrimaryBorder: '#24606f',
          colorTextTertiary: '#93a1b0',
          colorTextDescription: '#93a1b0',
          colorTextPlaceholder: '#8a97a5',
          colorError: '#ec7476',
          colorBgBase: '#11161c',
          colorBgLayout: '#0d1116',
          colorBgContainer: '#151b22',
          colorBgElevated: '#1b232c',
          colorBorder: '#303b47',
          colorBorderSecondary: '#232c36',
        }
      : {
          ...shared,
          colorPrimary: '#0b6a85',
          colorInfo: '#0b6a85',
          colorInfoBg: '#e6f2f5',
          colorInfoBorder: '#a3cdd8',
          colorLink: '#0b6a85',
          // Ant Design would derive a lighter colour, which has too little contrast.
          colorLinkHover: '#084f63',
          colorPrimaryBg: '#e6f2f5',
          colorPrimaryBorder: '#a3cdd8',
          colorTextBase: '#17212b',
          colorTextTertiary: '#5c6975',
          colorTextDescription: '#5c6975',
          colorTextPlaceholder: '#65717d',
          colorError: '#c8383a',
          colorBgLayout: '#f4f6f8',
          colorBorder: '#d3dae1',
          colorBorderSecondary: '#e6eaee',
        },
    components: {
      // White text would have too little contrast on the bright buttons of the dark theme.
      Button: dark ? { primaryColor: '#0d1116', dangerColor: '#0d1116' } : {},
      Table: {
        cellPaddingBlockSM: 7,
        cellPaddingInlineSM: 12,
        headerBg: dark ? '#1a212a' : '#f8fafb',
        headerSplitColor: 'transparent',
        rowSelectedBg: dark ? '#16313a' : '#e6f2f5',
        rowSelectedHoverBg: dark ? '#16313a' : '#e6f2f5',
        headerColor: dark ? '#93a1b0' : '#5b6875',
      },
      Tabs: { horizontalMargin: '0 0 12px 0' },
      Form: { itemMarginBottom: 16, verticalLabelPadding: '0 0 4px' },
      Tag: { defaultBg: dark ? '#1f2832' : '#f1f4f6' },
    },
  };
}
