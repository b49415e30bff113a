/**
 * The pages and routes that a stranger reaches on a site for members only, by their file under app/. Everything else must be
 * refused. Before you add one, make sure that it tells nothing about the community without a secret of its own.
 */
export const openToStrangers: ReadonlySet<string> = new Set(
  `(account)/sign-in/page.tsx (account)/sign-in/code/page.tsx (account)/sign-in/link/[token]/page.tsx
   api/sign-in/route.ts api/sign-in/code/route.ts api/sign-in/link/route.ts api/sign-out/route.ts
   api/auth/signin/[provider]/route.ts api/auth/callback/[provider]/route.ts (account)/settings/delete/page.tsx
   (site)/suggest/page.tsx

   (site)/privacy/page.tsx (site)/conduct/page.tsx api/reports/route.ts

   logo/route.ts translations/[file]/route.ts api/theme/route.ts manifest.ts covers/tables/[name]/route.ts robots.txt/route.ts

   api/health/route.ts (site)/welcome/page.tsx local/mail/page.tsx local/sign-in/[role]/page.tsx local/empty/page.tsx
   local/empty-route/route.ts api/local/mail/route.ts api/local/sign-in/route.ts

   (account)/address/[token]/page.tsx api/address-changes/route.ts
   (account)/feedback/[token]/page.tsx api/feedback/[token]/route.ts
   (account)/invitation/[token]/page.tsx api/invitations/[token]/route.ts api/invitations/[token]/decline/route.ts
   (account)/j/[token]/page.tsx api/join/[token]/route.ts
   (account)/notes-request/[token]/page.tsx api/notes-requests/[token]/route.ts
   (account)/offer/[token]/page.tsx api/offers/[token]/route.ts
   (account)/reminders/[token]/page.tsx api/reminders/[token]/route.ts
   (account)/rsvp/[token]/page.tsx api/rsvps/[token]/route.ts api/future-events/[token]/route.ts
   (account)/subscribe/[token]/page.tsx api/subscriptions/[token]/route.ts
   (account)/still-meeting/[token]/page.tsx api/still-meeting/[token]/route.ts
   (account)/undo-series/[token]/page.tsx api/undo-series/[token]/route.ts
   (account)/rejoin-series/[token]/page.tsx api/rejoin-series/[token]/route.ts
   (account)/unsubscribe/[token]/page.tsx api/unsubscribe/[token]/route.ts api/stop-series/[token]/route.ts
   seat/[token]/route.ts calendar/[token]/events.ics/route.ts
   api/mail/inbound/route.ts api/mail/inbound/mime/route.ts api/metrics/route.ts`.split(/\s+/),
)
