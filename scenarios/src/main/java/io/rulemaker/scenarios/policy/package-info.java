/** Runs tests of custom policies, which are written in YAML next to the policies. */
package io.rulemaker.scenarios.policy;
