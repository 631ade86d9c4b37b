// Forms that configure a common application from a recipe.
import {Component, h} from './preact.module.js';
import {canChange, propose} from './commands.js';
import {drafts, saveDrafts} from './drafts.js';
import {get} from './server.js';
import {t} from './messages.js';

export class Recipes extends Component {
  componentDidMount() {
    get('/recipes').then(
      recipes => this.setState({recipes}), error => this.setState({error: error.message}));
  }

  /** Opens the preview of the recipe with the values of a form. */
  preview(name, form) {
    const values = [...new FormData(form)].filter(([, value]) => value !== '')
      .map(([key, value]) => `${key}=${value}`);
    propose(['recipe', 'apply', name, ...values]);
  }

  save(name, form) {
    const typed = [...form.elements].filter(field => field.type === 'text').map(field => [field.name, field.value]);
    saveDrafts({recipes: {...drafts().recipes, [name]: Object.fromEntries(typed)}});
  }

  render({state}, {recipes, error}) {
    if (!recipes) {
      return h('p', {class: error ? 'problem bad' : 'facts'}, error || t('loading'));
    }
    const filter = state.filter.toLowerCase();
    return Object.entries(recipes)
      .filter(([name, {title}]) => (name + title).toLowerCase().includes(filter))
      .map(([name, {title, prepare, parameters}]) => h('details', {class: 'policy', name: 'recipe', key: name},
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
              defaultValue: drafts().recipes[name]?.[key],
              ...parameter.is.toLowerCase() === 'password' && {type: 'password', autocomplete: 'new-password'},
            }))),
          h('nav', {}, h('button', {class: 'button main'}, t('preview'))))));
  }
}
