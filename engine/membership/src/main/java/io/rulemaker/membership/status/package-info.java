/** Status replication: the leader sends incremental updates, and every member keeps a copy. */
package io.rulemaker.membership.status;
