/** Parses and prints the configuration in the syntax of the crmsh configure level (L-40). */
package io.rulemaker.cib.crmsh;
