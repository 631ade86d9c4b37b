// The preview of a command, and its confirmation. Neither appears in the URL or the history.
import {Component, h} from './preact.module.js';
import {execute, undoCommand} from './commands.js';
import {t} from './messages.js';

/**
 * Previews `proposal`, which is an argument of `execute`, and applies it if it still has that effect.
 * Calls `onApplied` with {text, undo}.
 */
export class Confirmation extends Component {
  componentDidMount() {
    this.attempt(async () => {
      const result = await execute(this.props.proposal);
      this.setState('output' in result ? {printed: result} : {preview: result});
    });
  }

  apply() {
    this.attempt(async () => {
      const result = await execute(this.props.proposal, this.state.preview.previewId);
      this.props.proposal.onApplied?.();
      this.props.onApplied({text: result.messages.at(-1), undo: undoCommand(result)});
    });
  }

  /** Runs a request. If the effect has changed, its error has the new preview. */
  async attempt(request) {
    this.setState({busy: true, error: ''});
    try {
      await request();
    } catch (error) {
      if (error.fields && this.props.proposal.onRejected) {
        this.props.onCancel();
        this.props.proposal.onRejected(error);
        return;
      }
      this.setState(error.preview ? {preview: error.preview, error: t('effectChanged')} : {error: error.message});
      this.cancel?.focus();
    }
    this.setState({busy: false});
  }

  render({proposal, connected, onCancel}, {preview, printed, error, busy}) {
    const command = h('p', {}, h('code', {}, 'rulemaker ', proposal.words?.map(withoutSecret).join(' ')
      ?? withoutSecret(proposal.line.replace(/^rulemaker\s+/, ''))));
    if (printed || proposal.line && !preview && !error) {
      return [h('h1', {}, t('command')), command, printed ? output(printed) : h('p', {class: 'facts'}, t('loading'))];
    }
    const {fenced, effects, actions, reasons} = preview?.prediction ?? {};
    return [
      h('h1', {}, t('confirmChange')),
      command,
      !preview && !error && h('p', {class: 'facts'}, t('simulating')),
      error && h('p', {class: 'problem bad', role: 'alert'}, error),
      warnings(proposal.warning && [proposal.warning]),
      warnings(preview?.warnings),
      preview && h('ul', {class: 'steps'},
        fenced.map(node => h('li', {class: 'bad'}, t('isFenced', node))),
        effects.map(effect => h('li', {class: effect.change}, consequence(effect))),
        fenced.length + effects.length === 0 && h('li', {}, t('nothingMoves'))),
      preview && h('details', {},
        h('summary', {}, t('details')),
        h('pre', {}, [...preview.messages, ...preview.prediction.diff, ...actions, ...reasons].join('\n'))),
      h('nav', {},
        h('button', {class: 'button main', disabled: !preview?.previewId || busy || !connected, onClick: () => this.apply()},
          t(busy && preview ? 'applying' : 'apply')),
        h('button', {class: 'button', ref: button => { this.cancel = button; }, onClick: onCancel}, t('cancel'))),
    ];
  }
}

/** Lists the warnings of a preview or a comparison. */
export const warnings = all => all?.length > 0 &&
  h('ul', {class: 'problem warn'}, all.map(warning => h('li', {}, warning)));

/** Shows what a typed command has printed. It can be scrolled with the keyboard. */
const output = ({output: text, exitCode}) =>
  h('pre', {class: exitCode === 0 ? '' : 'problem bad', role: 'status', tabIndex: 0}, text || t('noOutput'));

/** Only the server knows which values are secret. Its diff shows the others. */
const withoutSecret = word => word.replace(/=.+/s, '=…');

function consequence({service, change, from, to, downtimeSeconds}) {
  if (change === 'spreads') {
    const [left, joined] = [from.filter(node => !to.includes(node)), to.filter(node => !from.includes(node))];
    return [
      left.length > 0 && t('leaves', service, left.join(', ')),
      joined.length > 0 && t('starts', service, '', joined.join(', ')),
    ].filter(Boolean).join('; ');
  }
  return [
    t(change, service, from.join(', '), to.join(', ')),
    downtimeSeconds > 0 && [' ', h('small', {}, t('downtime', downtimeSeconds))],
  ];
}
