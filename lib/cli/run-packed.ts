import { mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { home, root } from '#lib/cli/command/data-folder'
import { type PackageMetadata, readPackageMetadata, unpackSite } from '#lib/cli/package/packed'
import { ensureSharpBinary } from '#lib/cli/package/sharp-binary'
import { isBuilt, markBuildComplete, markBuildInUse } from '#lib/cli/serve/builds'
import { copyManual } from '#lib/cli/serve/copy-manual'
import { withLock } from '#lib/db/embedded/lock-file'

// Runs a command of an installed package from a copy in `.data/versions`, because an upgrade replaces the package's
// files while the old site may still load some of them.
// Never change this file's path or arguments: in an upgrade, the old version's supervisor starts the new version's
// file.

const metadata = readPackageMetadata()
if (!metadata) throw new Error('This file runs only in an installed package.')
const [command] = process.argv.splice(2, 1)
const copy = await ensureUnpackedSite(metadata)
await ensureSharpBinary(copy)
await import(pathToFileURL(join(copy, 'lib', 'cli', `${command}.js`)).href)

/** Unpacks the site unless this version was unpacked before. Returns its folder. */
async function ensureUnpackedSite(metadata: PackageMetadata): Promise<string> {
  const { build } = metadata
  const versions = join(home, '.data', 'versions')
  const version = join(versions, basename(build))
  const copy = join(version, 'package')
  mkdirSync(versions, { recursive: true })
  await withLock(`${versions}.lock`, async () => {
    if (!isBuilt(version, build)) {
      rmSync(version, { recursive: true, force: true })
      unpackSite(root, metadata, copy)
      // Pages opened before an upgrade still request old assets, which the server looks up in each version's `static`.
      symlinkSync(join('package', build, 'static'), join(version, 'static'), 'junction')
      markBuildComplete(version, build)
    }

    copyManual(root, copy)
  })
  // The site deletes versions that aren't marked as in use, and this process may be a worker that outlives an upgrade.
  markBuildInUse(version)
  return copy
}
