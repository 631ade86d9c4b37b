// Keeps the result of a query as current as the status.
import {Component} from './preact.module.js';

/** The least time between two requests, so that a busy cluster does not overload its member. */
const PAUSE_MS = 500;

/**
 * Renders `draw(data, error)`, where `load` returns a promise of the data. It loads again whenever
 * `revision` changes, with one request at a time. Use a `key` to start over for another query.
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
  }

  async refresh() {
    if (this.busy || this.ended || this.loaded === this.props.revision) {
      return;
    }
    this.busy = true;
    this.loaded = this.props.revision;
    try {
      this.setState({data: await this.props.load(), error: ''});
    } catch (error) {
      this.setState({data: null, error: error.message});
    }
    setTimeout(() => {
      this.busy = false;
      this.refresh();
    }, PAUSE_MS);
  }

  render({draw}, {data, error}) {
    return draw(data, error);
  }
}
