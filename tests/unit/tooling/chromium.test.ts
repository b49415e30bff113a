import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { chromiumArgs, installedBrowserPaths } from '#tests/support/browser/chromium'

const prefix = '--disable-features='

test("our list of disabled features includes all of Playwright's, which it replaces", () => {
  const bundle = readFileSync('node_modules/playwright-core/lib/coreBundle.js', 'utf8')
  const list = /disabledFeatures = \[([^\]]*)\]/.exec(bundle)?.[1] ?? ''
  const theirs = [...list.matchAll(/^\s*"(\w+)"/gm)].map(([, name]) => name)
  expect(theirs).toContain('PaintHolding')
  const ours = chromiumArgs
    .filter((arg) => arg.startsWith(prefix))
    .flatMap((arg) => arg.slice(prefix.length).split(','))
  expect(ours).toEqual(expect.arrayContaining(theirs))
})

test.each([
  ['darwin', '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'],
  ['darwin', '/Users/ana/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'],
  ['linux', '/opt/google/chrome/chrome'],
  ['linux', '/opt/microsoft/msedge/msedge'],
  ['win32', 'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe'],
  ['win32', 'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'],
] as const)('on %s, looks for a browser at %s', (platform, path) => {
  const env = { HOME: '/Users/ana', PROGRAMFILES: 'C:\\Program Files', 'PROGRAMFILES(X86)': 'C:\\Program Files (x86)' }

  expect(installedBrowserPaths(platform, env)).toContain(path)
})
