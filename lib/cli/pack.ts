import { existsSync, globSync, lstatSync, mkdirSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import { basename, dirname, join, posix } from 'node:path'
import { root } from '#lib/cli/command/data-folder'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { addFolder, archiveOf, type Files } from '#lib/cli/package/archive'
import { type ImportAliases, importAliases, pathOfAlias } from '#lib/cli/package/import-aliases'
import { archiveFile, metadataFile, type PackageMetadata, packageFolder } from '#lib/cli/package/packed'
import { readRepositoryAddress, readSourceCommit } from '#lib/cli/package/source-commit'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { listManualFiles } from '#lib/help/files'

// Writes the npm package into .next/package; bootstrap-pack.mjs runs this before npm packs. The package is one archive
// and the code that unpacks it. The archive holds:
// - the build, and our code as JavaScript, because Node doesn't run TypeScript below node_modules
// - our npm dependencies, because npm would install them without regard to our lockfile

const outputFolder = join(root, packageFolder)

/** Left out of the archive: compilers, Next's unused image optimizer, and native binaries, which npm installs. */
const excludedPackages =
  /node_modules\/(?:@next\/(?:swc|safe-image-optimization)|@img\/sharp|caniuse-lite|prisma|typescript)\b/
/** Files that a running site never reads. Nested packages are also skipped here, and copied separately. */
const excludedPackageFiles = [
  /\.(?:map|[cm]?ts|s?css|woff2|dev\.js|development\.js)$|(?:readme|changelog|history)\.md$|\.(?:npm|git)ignore$|.\/node_modules$/i,
  /\/query_compiler_(?:small_bg|.*(?:cockroachdb|mysql|sqlite|sqlserver))\./,
  /node_modules\/next\/dist\/(?:docs|esm|bundle-analyzer|compiled\/(?:babel.*|webpack|terser|[\w-]+-experimental))$/,
  /node_modules\/(?:moment\/(?:dist|locale|min|src)|moment-timezone\/builds)$/,
  /@expo-google-fonts\/(?!inter\/700Bold\/|[\w-]+\/400Regular\/).*\.(?:ttf|png)$/,
]
const excludedBuildFiles =
  /\.map$|\.nft\.json$|^\/(?:cache|diagnostics|types|trace[\w-]*|quorum-users|quorum-compiled|node_modules)$/

/** The aliases of the folders that are packed. Their files become JavaScript. */
const packedAliases: ImportAliases = Object.fromEntries(
  Object.entries(importAliases)
    .filter(([, target]) => /^\.\/(?:lib|prisma)\//.test(target))
    .map(([alias, target]) => [alias, target.replace(/\.ts$/, '.js')]),
)

await runCommand(async (lifecycle) => {
  await lifecycle.open(ensurePrismaClient)
  const build = await lifecycle.open(ensureBuild)
  const files: Files = new Map()
  for (const path of globSync('{lib,prisma}/**/*.{ts,mjs,sql,prisma,toml,po,pot}', { cwd: root }))
    addSourceFileToPackage(files, path)
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string }
  const manifest = { name: 'quorum-site', version, private: true, type: 'module', imports: packedAliases }
  files.set('package.json', Buffer.from(JSON.stringify(manifest)))
  const links = symlinksOf(build)
  const note: PackageMetadata = { build, links, ...readSourceCommit(), repository: readRepositoryAddress() }
  files.set(metadataFile, Buffer.from(JSON.stringify(note)))
  const outside = [
    'package.json',
    metadataFile,
    ...withImportedFiles(files, ['lib/cli/bin.mjs', 'lib/cli/run-packed.js']),
  ]
  const packages = packageFoldersOf([...importedPackages(files), ...Object.values(links).map(packageNameOf)])
  addFolder(files, join(root, 'lib', 'cli', 'deploy'), 'lib/cli/deploy', () => true)
  addFolder(files, join(root, 'public'), 'public', () => true)
  addFolder(files, join(root, build), build, (path) => !excludedBuildFiles.test(path))
  for (const path of packages)
    addFolder(
      files,
      join(root, path),
      path,
      (file) => !excludedPackageFiles.some((pattern) => pattern.test(path + file)),
    )
  rmSync(outputFolder, { recursive: true, force: true })
  for (const path of outside) writePackageFile(path, files.get(path) as Buffer)
  // Outside the archive, because messages on a server cite the manual's files.
  for (const path of listManualFiles()) writePackageFile(join('docs', path), readFileSync(join(root, 'docs', path)))
  writePackageFile(archiveFile, archiveOf(files))
  printStep(`the package is written, with its build and ${packages.size} npm packages`)
})

function writePackageFile(path: string, content: Buffer | string): void {
  mkdirSync(dirname(join(outputFolder, path)), { recursive: true })
  writeFileSync(join(outputFolder, path), content)
}

/** Adds a source file. TypeScript is converted to JavaScript. */
function addSourceFileToPackage(files: Files, path: string): void {
  const text = readFileSync(join(root, path), 'utf8')
  const relativeImport = /(\b(?:from|import)[\s(]*)(['"])(\.[^'"]*)\.ts\2/g
  const script = () => stripTypeScriptTypes(text).replace(relativeImport, '$1$2$3.js$2')
  const name = path.replaceAll('\\', '/').replace(/\.ts$/, '.js')
  files.set(name, Buffer.from(path.endsWith('.ts') ? script() : text))
}

/** The symlinks that Next creates inside a build, to packages that it does not bundle. */
function symlinksOf(build: string): Record<string, string> {
  const paths = globSync('node_modules/{*,@*/*}', { cwd: join(root, build) }).map((path) => `${build}/${path}`)
  const links = paths.filter((path) => lstatSync(join(root, path)).isSymbolicLink())
  return Object.fromEntries(links.map((path) => [path, readlinkSync(join(root, path))]))
}

function packageNameOf(path: string): string {
  return /^(?:@[^/]+\/)?[^/]+/.exec(path.replace(/^.*node_modules\//, ''))?.[0] ?? basename(path)
}

function importsOf(text: Buffer | undefined): string[] {
  const imported = /\b(?:from|import)[\s(]*['"]([@#.\w][\w./@-]*)['"]/g
  return [...(text?.toString('utf8') ?? '').matchAll(imported)].map(([, name = '']) => name)
}

/** The given source files and all of our files that they import, directly or indirectly. */
function withImportedFiles(files: Files, paths: string[]): Set<string> {
  const found = new Set(paths)
  for (const path of found)
    for (const name of importsOf(files.get(path)))
      if (name.startsWith('#')) found.add(pathOfAlias(name, packedAliases))
      else if (name.startsWith('.')) found.add(posix.join(posix.dirname(path), name))
  return found
}

/** The packages that our code imports, and the fonts, which it reads as files. */
function importedPackages(files: Files): string[] {
  const scripts = [...files].filter(([path]) => /^lib\/.*\.m?js$/.test(path))
  const names = scripts.flatMap(([, text]) => importsOf(text)).filter((name) => /^[@\w]/.test(name))
  return [
    ...names.map(packageNameOf),
    ...globSync('{@fontsource,@expo-google-fonts}/*', { cwd: join(root, 'node_modules') }),
  ]
}

type LockfileEntry = {
  dependencies?: Record<string, string>
  optionalDependencies?: Record<string, string>
  peerDependencies?: Record<string, string>
  peerDependenciesMeta?: Record<string, { optional?: boolean }>
}

/** The folders of these packages and of all that they depend on. */
function packageFoldersOf(names: string[]): Set<string> {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, LockfileEntry>
  }
  const found = new Set<string>()
  const add = (name: string, from: string): void => {
    const path = resolvePackage(name, from)
    if (!path || found.has(path) || excludedPackages.test(path) || !existsSync(join(root, path))) return
    found.add(path)
    const { dependencies, optionalDependencies, peerDependencies, peerDependenciesMeta } = packages[path] ?? {}
    const peers = Object.keys(peerDependencies ?? {}).filter((peer) => !peerDependenciesMeta?.[peer]?.optional)
    for (const next of [...Object.keys({ ...dependencies, ...optionalDependencies }), ...peers]) add(next, path)
  }
  /** Resolves a package as Node does: in the node_modules of the importing package, then in those above it. */
  const resolvePackage = (name: string, from: string): string | null => {
    const path = `${from && `${from}/`}node_modules/${name}`
    if (packages[path]) return path
    return from === '' ? null : resolvePackage(name, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))))
  }
  for (const name of names) add(name, '')
  return found
}
