import type { NamedHeldItem } from '#domains/events/messages/hold-after-restore'
import { formatCount } from '#lib/cli/command/steps'

function describeHeldItem({ kind, title, waiting }: NamedHeldItem): string {
  const name = `The ${kind === 'message' ? 'message' : 'invitation to'} “${title}”`
  if (waiting > 0) return `${name} has ${formatCount(waiting, 'email')} left, under Organize → Settings → Email.`

  return `${name} is ${kind === 'message' ? 'a draft again' : 'on hold'}.`
}

export function describeHeldItems(held: readonly NamedHeldItem[]): string {
  const heading = 'These are held, since they may have gone out after the backup. Send those that didn’t in Organize:'

  return [heading, ...held.map(describeHeldItem)].join('\n  - ')
}
