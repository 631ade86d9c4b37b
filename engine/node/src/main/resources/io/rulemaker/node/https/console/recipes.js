// Forms that configure a common application from a recipe.
import {Component, h} from './preact.module.js';
import {canChange, propose} from './commands.js';
import {drafts, saveDrafts} from './drafts.js';
import {get} from './server.js';
import {t} from './messages.js';

/** The status if only agents or programs are missing, which --force overrides. */
const UNPROCESSABLE = 422;

export class Recipes extends Component {
  /** The form that was open before a reload. Afterwards, the browser keeps that state. */
  reopened = drafts().openRecipe;

  componentDidMount() {
    get('/recipes').then(
      recipes => this.setState({recipes}), error => this.setState({error: error.message}));
  }

  /** Opens the preview of the recipe with the values of a form. */
  preview(name, form, ...options) {
    const values = [...new FormData(form)].filter(([, value]) => value !== '')
      .map(([key, value]) => `${key}=${value}`);
    this.setState({rejected: null});
    propose(['recipe', 'apply', name, ...values, ...options], {onRejected: error => this.reject(name, form, error)});
  }

  /** Shows each problem beside its field, and moves to the first one once the dialog has closed. */
  reject(name, form, {fields, status}) {
    this.setState({rejected: {name, fields, forcible: status === UNPROCESSABLE}});
    requestAnimationFrame(() => form.querySelector('[aria-invalid=true]')?.focus());
  }

  save(name, form) {
    const typed = [...form.elements].filter(field => field.type === 'text').map(field => [field.name, field.value]);
    saveDrafts({recipes: {...drafts().recipes, [name]: Object.fromEntries(typed)}});
  }

  render({state}, {recipes, error, rejected}) {
    if (!recipes) {
      return h('p', {class: error ? 'problem bad' : 'facts'}, error || t('loading'));
    }
    const filter = state.filter.toLowerCase();
    const problemOf = (name, key) => rejected?.name === name && rejected.fields[key];
    const problem = text => text && h('span', {class: 'problem bad', role: 'alert'}, text);
    return Object.entries(recipes)
      .filter(([name, {title}]) => (name + title).toLowerCase().includes(filter))
      .map(([name, {title, prepare, parameters}]) => h('details', {
        class: 'policy', name: 'recipe', key: name, open: name === this.reopened,
        onToggle: ({target: {open}}) => (open || drafts().openRecipe === name) && saveDrafts({openRecipe: open ? name : null}),
      },
        h('summary', {}, h('b', {}, name), ' ', title),
        prepare && h('p', {}, h('small', {}, t('prepare')), ' ', prepare),
        canChange(state) && h('form', {
          onSubmit: event => { event.preventDefault(); this.preview(name, event.target); },
          onInput: event => this.save(name, event.currentTarget),
        },
          Object.entries(parameters).map(([key, parameter]) => h('label', {key},
            h('span', {}, key, h('small', {}, ' ' + parameter.about)),
            h('input', {
              name: key, required: parameter.default === null, placeholder: parameter.default,
              'aria-invalid': Boolean(problemOf(name, key)), autocapitalize: 'off', spellcheck: false,
              defaultValue: drafts().recipes[name]?.[key],
              ...parameter.is.toLowerCase() === 'password' && {type: 'password', autocomplete: 'new-password'},
            }),
            problem(problemOf(name, key)))),
          problem(problemOf(name, '')),
          h('nav', {},
            h('button', {class: 'button main'}, t('preview')),
            rejected?.name === name && rejected.forcible && h('button', {
              class: 'button', type: 'button', onClick: event => this.preview(name, event.target.form, '--force'),
            }, t('previewAnyway'))))));
  }
}
