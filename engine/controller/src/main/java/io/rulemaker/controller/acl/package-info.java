/** Access control lists (L-37): which parts of the CIB a user may read and change. */
package io.rulemaker.controller.acl;
