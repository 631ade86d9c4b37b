/** Checks that a configuration is usable, and that a user may change it. */
package io.rulemaker.membership.configuration;
