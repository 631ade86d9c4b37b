/** Facts and conclusions of the ORDER phase, which interprets configured ordering constraints. */
package io.rulemaker.rules.order;
