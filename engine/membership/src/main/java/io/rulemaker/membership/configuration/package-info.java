/** Checks that a configuration is usable, and that a user may change it. */
@NullMarked
package io.rulemaker.membership.configuration;

import org.jspecify.annotations.NullMarked;
