import { Component, type ReactNode } from 'react';
import { Failure } from '../components/status/Failure';

/** Shows the reason where a page cannot be drawn, and leaves the rest of the console usable. */
export class ErrorBoundary extends Component<{ children: ReactNode }, { error: Error | null }> {
  override state: { error: Error | null } = { error: null };

  static getDerivedStateFromError(error: Error) {
    return { error };
  }

  override render() {
    const { error } = this.state;
    return error ? <Failure error={error} retry={() => location.reload()} /> : this.props.children;
  }
}
