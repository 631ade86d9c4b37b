/** The on-disk format of a member's configuration, and the store that keeps its versions. */
package io.rulemaker.membership.store;
