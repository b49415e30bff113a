import { mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type PackageMetadata, readPackageMetadata, unpackSite } from '#lib/cli/package/packed'
import { isBuilt, markBuildComplete, markBuildInUse } from '#lib/cli/serve/builds'
import { withLock } from '#lib/db/embedded/lock'
import { home, root } from './data-folder.ts'

// Runs a command of an installed package, from a copy in `.data/versions`. The copy is needed because npm replaces the
// package while the site runs, and a site loads some files lazily. For an upgrade, the running site's supervisor starts
// this file of the new package, so its path and arguments must stay the same in all versions.

const metadata = readPackageMetadata()
if (!metadata) throw new Error('This file runs only in an installed package.')
const [command] = process.argv.splice(2, 1)
const copy = await ensureUnpackedSite(metadata)
await import(pathToFileURL(join(copy, 'lib', 'cli', `${command}.js`)).href)

/** Unpacks the site unless this version was unpacked before. Returns its folder. */
async function ensureUnpackedSite(metadata: PackageMetadata): Promise<string> {
  const { build } = metadata
  const versions = join(home, '.data', 'versions')
  const version = join(versions, basename(build))
  const copy = join(version, 'package')
  mkdirSync(versions, { recursive: true })
  await withLock(`${versions}.lock`, async () => {
    if (isBuilt(version, build)) return
    rmSync(version, { recursive: true, force: true })
    unpackSite(root, metadata, copy)
    // Links the assets to `static`, where the server looks when a page opened before an upgrade requests them.
    symlinkSync(join('package', build, 'static'), join(version, 'static'), 'junction')
    markBuildComplete(version, build)
  })
  // Marks this version as in use, because the site deletes unused ones, and a worker may still run an older version.
  markBuildInUse(version)
  return copy
}
