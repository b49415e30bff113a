import { chmodSync, cpSync, globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { metadataFile, type PackageMetadata, packageFolder, unpackSite } from '#lib/cli/package/packed'
import { copyManual } from '#lib/cli/serve/copy-manual'
import { minimumNodeVersion } from '../../programs/install.mjs'
import { isSupportedNode } from '../bootstrap/node.mjs'

// Unpacks the package into FOLDER while the image is built, so that a container starts without installing anything. The
// Dockerfile runs it after `pack`: node lib/cli/container/install.ts FOLDER.

// A container runs on the Node of its base image, and never installs another.
if (!isSupportedNode()) {
  console.error(`The base image has Node ${process.versions.node}. Use one with Node ${minimumNodeVersion} or newer.`)
  process.exit(1)
}

const [to = ''] = process.argv.slice(2)
const from = join(root, packageFolder)
unpackSite(from, JSON.parse(readFileSync(join(from, metadataFile), 'utf8')) as PackageMetadata, to)
copyManual(from, to)
for (const path of globSync('node_modules/@img/sharp-{,libvips-}linux-*', { cwd: root }))
  cpSync(join(root, path), join(to, path), { recursive: true })
chmodSync(join(to, 'lib', 'cli', 'container', 'quorum.mjs'), 0o755)
