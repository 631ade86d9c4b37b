/** Predictions of what a cluster would do after a failure, or under other policies. */
package io.rulemaker.admin.analysis;
