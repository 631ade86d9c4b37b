/** Finds errors and risky settings in a configuration. */
package io.rulemaker.analysis.verify;
