/** Alerts (L-36): the configured alert agents, and the selection of agents for each event. */
@NullMarked
package io.rulemaker.controller.alert;

import org.jspecify.annotations.NullMarked;
