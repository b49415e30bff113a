// The `prepare` script. npm runs it when it packs this repository (also for an install by git URL), and after `npm
// install` in a clone. Only packing needs a build; we detect it by `npm_package_resolved`, which npm sets only then.
import { spawnSync } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

if (process.env.npm_package_resolved) {
  const bootstrap = fileURLToPath(new URL('bootstrap.mjs', import.meta.url))
  process.exitCode = spawnSync(process.execPath, [bootstrap, 'pack'], { stdio: 'inherit' }).status ?? 1
}
