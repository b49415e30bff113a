import { Refusal } from '#lib/cli/command/refusal'
import { missingPackages } from '#tests/browsers/programs'
import { installWithApt } from '#tests/commands/testing/debian'
import { ensureProgram } from '../../../lib/programs/install.mjs'

/**
 * Makes sure that WebKit, Firefox and their drivers are there. Installs geckodriver from conda-forge and, if allowed,
 * the rest from Debian's packages.
 * @throws Refusal with what to install
 */
export async function ensureOtherBrowsers(): Promise<void> {
  const wanted = missingPackages()
  if (wanted.length > 0) await installWithApt(wanted)

  const missing = missingPackages()
  if (missing.length > 0)
    throw new Refusal(
      `These tests need Linux with WebKit and Firefox. On Debian, install what’s missing: sudo apt-get install ${missing.join(' ')}`,
    )
  await ensureProgram('geckodriver')
}
