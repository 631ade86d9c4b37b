/** The connection between the admin API and a member, or a CIB that stands in for one. */
package io.rulemaker.admin.connection;
