/** Runs tests of user policies, which are written in YAML next to the policies. */
package io.rulemaker.scenarios.policy;
