/** Alerts (L-36): the configured alert agents, and the selection of agents for each event. */
package io.rulemaker.controller.alert;
