/** {@code crm_simulate}, and the options that it shares with {@code rulemaker simulate}. */
package io.rulemaker.tools.simulate;
