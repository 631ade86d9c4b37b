// The operator's policies: those in force, what they conclude, and a field to try another one.
import {Component, h} from './preact.module.js';
import {path} from './links.js';
import {get, run} from './server.js';
import {t} from './words.js';

const EXAMPLE = `package site;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.place.LocationScore;

rule "web likes n1"
when
    ConfiguredResource( $web : id, id == "web" )
then
    insertLogical( new LocationScore( $web, "n1", 50, "n1 is close to the users" ) );
end
`;

export class Policies extends Component {
  state = {text: EXAMPLE, name: 'site.drl'};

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
        if (this.props.state.user.role === 'operator') {
          this.setState({shadow: (await run(['policy', 'shadow'], false)).output});
        }
      } catch (error) {
        this.setState({error: error.message});
      }
    }
  }

  /** What it would change now; nothing is sent to the others. */
  async tryIt() {
    this.setState({difference: await run(['policy', 'try'], false, this.files())});
  }

  files() {
    return {[this.state.name]: this.state.text};
  }

  render({state, update}, {policies, shadow, error, text, name, difference}) {
    return [
      error && h('p', {class: 'trouble bad'}, error),
      policies?.length === 0 && h('p', {class: 'facts'}, t('builtInOnly')),
      policies?.map(policy => h('article', {class: 'policy', key: policy.name},
        h('h2', {}, policy.name),
        state.user.role === 'operator' && h('nav', {},
          h('button', {class: 'button', onClick: () => this.setState({text: policy.text, name: policy.name})}, t('edit')),
          h('a', {class: 'button', href: path('do', 'policy', 'remove', policy.name)}, t('remove'))),
        h('ul', {}, policy.rules.map(rule => h('li', {}, rule.name,
          rule.conclusions.length === 0 ? h('small', {}, ' ' + t('concludesNothing'))
            : h('ul', {}, rule.conclusions.map(fact => h('li', {}, h('code', {}, fact))))))))),
      shadow?.length > 0 && !shadow[0].startsWith('no policy') && h('article', {class: 'policy shadow'},
        h('h2', {}, t('shadow')),
        h('nav', {}, h('a', {class: 'button', href: path('do', 'policy', 'promote')}, t('inForce'))),
        h('p', {}, shadow[0]),
        h('pre', {}, shadow.slice(1).join('\n'))),
      state.user.role === 'operator' && h('form', {
        class: 'rule', onSubmit: event => { event.preventDefault(); this.tryIt(); },
      },
        h('h2', {}, t('tryRule')),
        h('input', {
          value: name, required: true, pattern: '[A-Za-z0-9][\\w.\\-]*\\.drl', 'aria-label': t('fileName'),
          onInput: event => this.setState({name: event.target.value}),
        }),
        h('textarea', {
          rows: 14, spellcheck: false, 'aria-label': t('tryRule'), value: text,
          onInput: event => this.setState({text: event.target.value, difference: null}),
        }),
        difference && h('pre', {class: difference.exitCode ? 'trouble bad' : ''},
          [...difference.output, ...difference.errors].join('\n')),
        h('nav', {},
          h('button', {class: 'button main'}, t('tryIt')),
          h('button', {
            class: 'button', type: 'button',
            onClick: () => { update({files: this.files()}); location.hash = path('do', 'policy', 'load'); },
          }, t('load')),
          h('button', {
            class: 'button', type: 'button',
            onClick: () => { update({files: this.files()}); location.hash = path('do', 'policy', 'load', '--shadow'); },
          }, t('loadShadow')))),
    ];
  }
}
