import { printStep, runCommand } from '#lib/cli/command/steps'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { full } from '#tests/bench/bench'
import { openSite } from '#tests/bench/site'
import { ensureChromium } from '#tests/commands/testing/browser'
import { clearSiteSettings } from '#tests/commands/testing/tally'
import { takeAllPictures } from '#tests/pictures/all'
import { openPictureSite } from '#tests/pictures/site'
import { takePictures } from '#tests/pictures/take'

// npm run pictures: takes the pictures of the README and the manual from the production build with the sample community.
// npm run pictures -- all: takes screenshots of every page into tests/.results/pictures; further words select those whose name
// contains one of them.

await runCommand(async (lifecycle) => {
  clearSiteSettings()
  const chromium = await ensureChromium()
  await lifecycle.open(ensurePrismaClient)
  await lifecycle.open(ensureBuild)

  if (process.argv[2] === 'all') {
    const site = await openSite({ stops: lifecycle, size: full, say: printStep })
    const count = await takeAllPictures(site, chromium, process.argv.slice(3), printStep)
    printStep(`${count} pictures are in tests/.results/pictures`)
  } else {
    for (const path of await takePictures(await openPictureSite(lifecycle), chromium)) printStep(path)
  }

  await lifecycle.closeAll()
})
