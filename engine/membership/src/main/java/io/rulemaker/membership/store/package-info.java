/** The on-disk format of a member's configuration, and the store that keeps its versions. */
@NullMarked
package io.rulemaker.membership.store;

import org.jspecify.annotations.NullMarked;
