import { joinWithAnd } from '#lib/text/wording'

export type HostAndContact = { hosts: string; contactEmail: string | null }

type Organizer = { name: string; email: string }

export type Successor = Organizer & HostAndContact & { id: string }

/** The site's host and contact, with the successor in place of the organizer who leaves. Other hosts and shared addresses stay. */
export function suggestHostAndContact(site: HostAndContact, from: Organizer, successor: Organizer): HostAndContact {
  return {
    hosts: replaceHost(site.hosts, from.name, successor.name),
    contactEmail: site.contactEmail === from.email ? successor.email : site.contactEmail,
  }
}

/** Knows the "and" of only the site's language and English, since "y" and "e" also occur within surnames. */
const betweenNames = () => new RegExp(`,? and |${joinWithAnd(['A', 'B']).slice(1, -1)}|[,&]`)

function replaceHost(hosts: string, from: string, successor: string): string {
  // A name can itself contain a separator, as in "Ana Lima, PhD".
  if (from && hosts === from) return successor
  const names = hosts
    .split(betweenNames())
    .map((name) => name.trim())
    .filter(Boolean)
  const find = (fullName: string) => [fullName, fullName.split(' ')[0]].find((name) => name && names.includes(name))
  const leaving = find(from)
  if (!leaving) return hosts
  const replacement = find(successor) && find(successor) !== leaving ? '' : successor
  return joinWithAnd(names.map((name) => (name === leaving ? replacement : name)).filter(Boolean))
}
