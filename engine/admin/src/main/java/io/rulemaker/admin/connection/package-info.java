/** The connection from the admin API to a member, or to a CIB that acts as a cluster. */
package io.rulemaker.admin.connection;
