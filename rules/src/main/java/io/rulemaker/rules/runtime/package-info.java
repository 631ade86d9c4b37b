/** The functions that compiled custom policies call while their rules are evaluated. */
package io.rulemaker.rules.runtime;
