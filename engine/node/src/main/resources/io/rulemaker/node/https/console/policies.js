// The active custom policies and their conclusions, and an editor for trying a policy.
import {Component, h} from './preact.module.js';
import {canChange, commandButton} from './commands.js';
import {path} from './links.js';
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
  componentDidMount() {
    this.load();
  }

  componentDidUpdate() {
    this.load();
  }

  async load() {
    const version = this.props.state.status.version.split('.').slice(0, 2).join('.');
    if (version !== this.version) {
      this.version = version;
      try {
        this.setState({policies: await get('/policies')});
      } catch (error) {
        this.setState({error: error.message});
      }
    }
  }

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
    return [this.props.state.draft ?? {name: 'site.drl', text: EXAMPLE}];
  }

  edit(change) {
    this.props.update({draft: {...this.files()[0], ...change}});
    this.setState({difference: null});
  }

  render({state, update}, {policies, error, difference}) {
    const [{name, text}] = this.files();
    return [
      error && h('p', {class: 'problem bad'}, error),
      policies?.length === 0 && h('p', {class: 'facts'}, t('builtInOnly')),
      policies?.map(policy => h('article', {class: 'policy', key: policy.name},
        h('h2', {}, policy.name),
        // A local policy, which is named by its path, can be changed only on its host.
        state.user.role === 'operator' && !policy.name.includes('/') && h('nav', {},
          h('button', {class: 'button', onClick: () => this.edit({text: policy.text, name: policy.name})}, t('edit')),
          commandButton(state, t('remove'), 'policy', 'remove', policy.name)),
        h('ul', {}, policy.rules.map(rule => h('li', {}, rule.name,
          rule.conclusions.length === 0 ? h('small', {}, ' ' + t('noConclusions'))
            : h('ul', {}, rule.conclusions.map(fact => h('li', {}, h('code', {}, fact))))))))),
      state.user.role === 'operator' && h('form', {
        class: 'rule', onSubmit: event => { event.preventDefault(); this.tryIt(); },
      },
        h('h2', {}, t('tryRule')),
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
        h('nav', {},
          h('button', {class: 'button main'}, t('tryIt')),
          canChange(state) && h('button', {
            class: 'button', type: 'button',
            onClick: () => { update({policies: this.files()}); location.hash = path('do', 'policy', 'load'); },
          }, t('load')))),
    ];
  }
}

const comparisonText = ({decisions, differences}) => [
  ...differences.flatMap(({removed, added}) =>
    [...removed.map(line => '- ' + line), ...added.map(line => '+ ' + line)]),
  t('decisionsDiffer', differences.length, decisions),
].join('\n');
