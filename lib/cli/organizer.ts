import { formatCliCommand } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { printStep, runCommand } from '#lib/cli/command/steps'
import { ensurePrismaClient } from '#lib/cli/serve/build'
import { checkEnvironment, connectAndMigrateDatabase, requireExistingSite } from '#lib/cli/serve/site'
import { emailAddress } from '#lib/text/schemas'

// npm run organizer -- address: makes this person an organizer and prints a sign-in link. For sites without an organizer, or
// whose mails do not arrive.

const lostMailboxAdvice = `
If this replaces an address whose mailbox you lost, replies may still go there. After signing in with the link below:
  1. Enter your name in Settings. A new account is named "Organizer".
  2. Open your old account under Organize > People, and press "Make member".
  3. Check that "Contact address" is the new one, and confirm.
`

await runCommand(async (lifecycle) => {
  const address = emailAddress.safeParse(process.argv[2])
  if (!address.success) throw new Refusal(`Name the address: ${formatCliCommand('organizer', 'you@example.org')}`)
  requireExistingSite(await checkEnvironment())
  await lifecycle.open(ensurePrismaClient)
  await connectAndMigrateDatabase(lifecycle)
  const { makeOrganizer } = await import('#domains/people/manage/commands-make-organizer')
  const made = await lifecycle.open(() => makeOrganizer(address.data))
  if (!made.ok) throw new Refusal(made.failure.message)
  // Before the link, which scripts read from the last line.
  if (made.value.hasOtherOrganizers) console.log(lostMailboxAdvice)
  printStep(`${made.value.email} is an organizer. This link signs in, once, within ten minutes:`)
  console.log(`\n${made.value.link}\n`)
})
