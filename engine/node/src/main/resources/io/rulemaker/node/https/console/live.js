// Keeps the result of a query as current as the status.
import {Component, h} from './preact.module.js';
import {t} from './messages.js';

/** The least time between two requests, so that a busy cluster does not overload its member. */
const PAUSE_MS = 500;

/** The history is recorded shortly after the status has changed, so each load is repeated. */
const FOLLOW_UP_MS = 2000;

/** How often to look for changes that the status does not reflect, such as node attributes. */
const REPEAT_MS = 10000;

/** If a request takes longer, the page reports that its content may be outdated. */
const SLOW_MS = 2000;

/**
 * Renders `draw(data, error)`, where `load(previous)` returns a promise of the data. It loads again
 * whenever `revision` changes, and while `isPartial(data)`, with one request at a time. Use a
 * `key` to start over for another query.
 */
export class Live extends Component {
  componentDidMount() {
    this.refresh();
  }

  componentDidUpdate() {
    this.refresh();
  }

  componentWillUnmount() {
    this.ended = true;
    clearTimeout(this.timer);
  }

  async refresh() {
    const {revision, load, isPartial} = this.props;
    const changed = this.loaded !== revision;
    if (this.busy || this.ended || !(changed || this.due && !document.hidden)) {
      return;
    }
    Object.assign(this, {busy: true, due: false, loaded: revision});
    const begin = performance.now();
    this.after(SLOW_MS, () => this.setState({slow: true}));
    const result = await load(this.state.data).then(data => ({data, error: ''}), error => ({data: null, error: error.message}));
    this.setState({...result, slow: false});
    const repeatMs = result.data && isPartial?.(result.data) ? 0
      : Math.max(changed ? FOLLOW_UP_MS : REPEAT_MS, 10 * (performance.now() - begin));
    this.after(PAUSE_MS, () => {
      this.busy = false;
      this.after(repeatMs, () => { this.due = true; this.refresh(); });
      this.refresh();
    });
  }

  /** Replaces the pending timer. */
  after(ms, task) {
    clearTimeout(this.timer);
    this.timer = setTimeout(task, ms);
  }

  render({draw}, {data, error, slow}) {
    return [draw(data, error), slow && data && h('p', {class: 'updating', role: 'status'}, t('updating'))];
  }
}
