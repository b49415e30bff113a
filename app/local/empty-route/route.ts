import { requireLocalRequest } from '#lib/http/require-local-request'

const notFound = () => new Response(null, { status: 404 })

/** Returns the JSON that it receives. `npm run bench` measures this route as a baseline for real ones. */
export async function POST(request: Request): Promise<Response> {
  if (!requireLocalRequest().ok) return notFound()
  try {
    return Response.json(await request.json())
  } catch {
    return new Response(null, { status: 400 })
  }
}

/** Outside local mode this route must answer 404. Without a GET handler, Next would answer 405 and so reveal it. */
export function GET(): Response {
  return requireLocalRequest().ok ? new Response(null, { status: 405, headers: { allow: 'POST' } }) : notFound()
}
