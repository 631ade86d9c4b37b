/** Access control lists (L-37): which parts of the CIB a user may read and change. */
@NullMarked
package io.rulemaker.controller.acl;

import org.jspecify.annotations.NullMarked;
