// The active custom policies and their conclusions, and an editor for trying a policy.
import {Component, h} from './preact.module.js';
import {canChange, commandButton, propose} from './commands.js';
import {warnings} from './confirm.js';
import {drafts, saveDrafts} from './drafts.js';
import {Live} from './live.js';
import {get, post} from './server.js';
import {t} from './messages.js';

const EXAMPLE = `package site;

rule "web prefers n1"
when
    ConfiguredResource( $web : id, id == "web" )
then
    insertLogical( new LocationScore( $web, "n1", 50, "n1 is close to the users" ) );
end
`;

export class Policies extends Component {
  /** Shows how the policy would change the current decision, without loading it. */
  async tryIt() {
    this.setState({difference: {pending: true}});
    try {
      this.setState({difference: await post('/policies/compare', {policies: this.files()})});
    } catch (error) {
      this.setState({difference: {error: error.message}});
    }
  }

  files() {
    const {name, text} = this.draft();
    return [{name, text}];
  }

  /** The draft in the editor. Its `base` is the text of the active policy from which it began. */
  draft() {
    return drafts().policies[0] ?? {name: 'site.drl', text: EXAMPLE};
  }

  edit(change) {
    this.save([{...this.draft(), ...change}, ...drafts().policies.slice(1)]);
  }

  /** Puts a policy, or the draft of that name, into the editor. Other drafts stay unless they are active. */
  open({name, text}, active) {
    const kept = drafts().policies.filter(draft => !active.some(each => each.name === draft.name && each.text === draft.text));
    const opened = kept.find(draft => draft.name === name) ?? {name, text, base: text};
    this.save([opened, ...kept.filter(draft => draft !== opened)]);
  }

  save(policies) {
    saveDrafts({policies});
    this.setState({difference: null});
  }

  render({state}) {
    return h(Live, {
      key: 'policies', revision: state.status, load: () => get('/policies'), draw: (policies, error) => this.page(policies, error),
    });
  }

  page(policies, error) {
    const {props: {state}, state: {difference}} = this;
    const {name, text, base} = this.draft();
    const warning = policies?.some(each => each.name === name && each.text !== text && each.text !== base) &&
      t('draftOutdated', name);
    const others = drafts().policies.slice(1);
    return [
      error && h('p', {class: 'problem bad'}, error),
      policies?.length === 0 && h('p', {class: 'facts'}, t('builtInOnly')),
      policies?.map(policy => h('article', {class: 'policy', key: policy.name},
        h('h2', {}, policy.name),
        // A local policy, which is named by its path, can be changed only on its host.
        state.user.role === 'operator' && !policy.name.includes('/') && h('nav', {},
          h('button', {class: 'button', onClick: () => this.open(policy, policies)}, t('edit')),
          commandButton(state, t('remove'), 'policy', 'remove', policy.name)),
        h('ul', {}, policy.rules.map(rule => h('li', {}, rule.name,
          rule.conclusions.length === 0 ? h('small', {}, ' ' + t('noConclusions'))
            : h('ul', {}, rule.conclusions.map(fact => h('li', {}, h('code', {}, fact))))))))),
      state.user.role === 'operator' && h('form', {
        class: 'rule', onSubmit: event => { event.preventDefault(); this.tryIt(); },
      },
        h('h2', {}, t('tryRule')),
        others.length > 0 && h('nav', {}, t('drafts'), others.map(draft =>
          h('button', {class: 'button', type: 'button', onClick: () => this.open(draft, policies ?? [])}, draft.name))),
        h('input', {
          value: name, required: true, pattern: '[A-Za-z0-9][\\w.\\-]*\\.drl', 'aria-label': t('fileName'),
          onInput: event => this.edit({name: event.target.value}),
        }),
        h('textarea', {
          rows: 14, spellcheck: false, 'aria-label': t('tryRule'), value: text,
          onInput: event => this.edit({text: event.target.value}),
        }),
        difference && h('pre', {class: difference.error ? 'problem bad' : ''},
          difference.pending ? t('simulating') : difference.error ?? comparisonText(difference)),
        warnings(warning && [warning]),
        warnings(difference?.warnings),
        h('nav', {},
          h('button', {class: 'button main'}, t('tryIt')),
          canChange(state) && h('button', {
            class: 'button', type: 'button',
            onClick: () => propose(['policy', 'load'], {policies: this.files(), warning, onApplied: () => this.edit({base: text})}),
          }, t('load')))),
    ];
  }
}

const comparisonText = ({decisions, differences}) => [
  ...differences.flatMap(({removed, added}) =>
    [...removed.map(line => '- ' + line), ...added.map(line => '+ ' + line)]),
  t('decisionsDiffer', differences.length, decisions),
].join('\n');
