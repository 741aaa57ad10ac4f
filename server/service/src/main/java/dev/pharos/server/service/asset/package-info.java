/** Skills and prompts, which have the same life cycle. An asset is a skill or a prompt. */
@NullMarked
package dev.pharos.server.service.asset;

import org.jspecify.annotations.NullMarked;
