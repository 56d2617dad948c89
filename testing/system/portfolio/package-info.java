/* SPDX-License-Identifier: Apache-2.0 */
/** The application of the script {@code bus-services}. Vert.x's code generator makes its proxy, and needs a package for that. */
@ModuleGen(name = "portfolio", groupPackage = "portfolio")
package portfolio;

import io.vertx.codegen.annotations.ModuleGen;
