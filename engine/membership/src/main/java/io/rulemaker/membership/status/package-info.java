/** Status replication: the leader sends incremental updates, and every member keeps a copy. */
@NullMarked
package io.rulemaker.membership.status;

import org.jspecify.annotations.NullMarked;
