import { expect, it } from 'vitest'
import { cacheFolderFor } from '../../../lib/programs/cache.mjs'

const windows = { platform: 'win32', temporaryFolder: 'C:\\Users\\Ana Example\\AppData\\Local\\Temp' }
const deepClone = 'C:\\Users\\Ana Example\\OneDrive - Example Company\\Documents\\Projects\\quorum\\.data\\programs'

it('leaves room on Windows for the longest file of Node, however deep the clone is', () => {
  const folder = cacheFolderFor(deepClone, windows)

  expect(folder).toMatch(/^C:\\Users\\Ana Example\\AppData\\Local\\Temp\\quorum-\w{8}$/)
  expect(folder.length + 180).toBeLessThan(260)
})

it('names the same folder each time, so that it is deleted after the installation', () => {
  expect(cacheFolderFor(deepClone, windows)).toBe(cacheFolderFor(deepClone, windows))
})

it('stays in the programs folder on Windows if that is shorter', () => {
  expect(cacheFolderFor('D:\\quorum\\.data\\programs', windows)).toBe('D:\\quorum\\.data\\programs\\cache')
})

it.each(['linux', 'darwin'])('stays in the programs folder on %s', (platform) => {
  const programs = '/srv/communities/lean-coffee/quorum/.data/programs'

  expect(cacheFolderFor(programs, { platform, temporaryFolder: '/tmp' })).toBe(`${programs}/cache`)
})
