import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** Debian's packages, each with the names that its program may have. */
const packages = {
  'webkit2gtk-driver': ['WebKitWebDriver'],
  xvfb: ['xvfb-run'],
  xauth: ['xauth'],
  chromium: ['chromium'],
  'firefox-esr': ['firefox-esr', 'firefox'],
}
type Package = keyof typeof packages

/** The path of a package's program, if it is on the PATH. */
export function programOf(name: Package): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean)
  return packages[name].flatMap((program) => folders.map((folder) => join(folder, program))).find(existsSync)
}

/** The packages that these tests need and this machine lacks. */
export function missingPackages(): Package[] {
  return (Object.keys(packages) as Package[]).filter((name) => !programOf(name))
}
