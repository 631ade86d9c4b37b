// The login page.
import {Component, h} from './preact.module.js';
import {t} from './messages.js';
import {logIn} from './server.js';

export class Login extends Component {
  submit(event) {
    event.preventDefault();
    const {user, token} = event.target.elements;
    logIn(user.value.trim(), token.value.trim())
      .then(() => location.reload(), error => this.setState({error: error.message}));
  }

  render(props, {error}) {
    return h('main', {class: 'policy login'},
      h('h1', {}, 'Rulemaker'),
      h('form', {onSubmit: event => this.submit(event)},
        h('label', {}, t('userName'), h('input', {name: 'user', autocomplete: 'username', required: true})),
        h('label', {}, t('token'),
          h('input', {name: 'token', type: 'password', autocomplete: 'current-password', required: true})),
        error && h('p', {class: 'problem bad', role: 'alert'}, error),
        h('button', {class: 'button main'}, t('logIn'))),
      h('small', {}, t('createUser'), ' ', h('code', {}, 'rulemaker cluster user add NAME')));
  }
}
